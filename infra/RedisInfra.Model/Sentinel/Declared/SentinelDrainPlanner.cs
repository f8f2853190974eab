using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>
/// Plans the steps before pods are removed: leaving servers can't be promoted any more, and a leaving master hands
/// over. Leaving Sentinels need no step: when they are gone, the agents make the others forget them.
/// </summary>
public static class SentinelDrainPlanner
{
    /// <summary>The plan.</summary>
    /// <param name="seen">The observed members of both declarations, and all instances that they know.</param>
    /// <param name="before">The former declaration.</param>
    /// <param name="declared">The new declaration.</param>
    public static SentinelSetPlan Plan(ObservedSet seen, DeclaredSet before, DeclaredSet declared)
    {
        var servers = Leaving(before.Members, declared.Members);
        var sentinels = Leaving(before.Sentinels, declared.Sentinels);
        if (servers.IsEmpty && sentinels.IsEmpty)
            return new SentinelSetPlan.Settled();
        var refused = Whole(before, declared).Concat(SentinelSetRefusals.Denied(seen)).ToImmutableArray();
        if (!refused.IsEmpty)
            return new SentinelSetPlan.Refused(refused);
        var view = new SentinelSetView(seen, declared, [.. servers, .. sentinels]);
        if (!seen.Watching.Any())
        {
            return new SentinelSetPlan.NotReady([ServerErrors.Unreachable.At(
                declared.Where,
                "No Sentinel answers, so the present master isn't known.",
                remedy: "Start the Sentinels.")]);
        }
        var unclear = SentinelHealth.Check(seen).Where(SentinelHealth.IsUnclear).ToImmutableArray();
        if (seen.Master is not { } master || !unclear.IsEmpty)
            return new SentinelSetPlan.NotReady(unclear);
        var staying = view.Watching.Count();
        if (!sentinels.IsEmpty && staying < Majority(before))
        {
            return new SentinelSetPlan.NotReady([ServerErrors.Unreachable.At(
                declared.Where,
                $"Only {staying} of the Sentinels that stay answer.",
                cause: $"A failover needs {Majority(before)} until the removed ones are forgotten.",
                remedy: "Check their pods, and run up again.")]);
        }
        if (view.IsLeaving(master.Endpoint) && !view.Members.Any(one => CanTakeOver(view, one, master)))
        {
            return new SentinelSetPlan.Refused([ServerErrors.NoReplicaToPromote.At(
                declared.Where,
                $"The master {master.Endpoint} would be removed, and no replica that stays is connected to it.")]);
        }
        ImmutableArray<SentinelSetStep> steps = [.. Steps(view, master)];
        return steps.IsEmpty ? new SentinelSetPlan.Settled() : new SentinelSetPlan.Steps(steps);
    }

    /// <summary>Members that aren't declared any more, by name.</summary>
    public static ImmutableArray<DeclaredMember> Leaving(
        ImmutableArray<DeclaredMember> before, ImmutableArray<DeclaredMember> after) =>
        [.. before.Where(one => after.All(other => other.Name != one.Name))];

    /// <summary>Refuses to replace all servers, or too many Sentinels, at once.</summary>
    private static IEnumerable<Diagnostic> Whole(DeclaredSet before, DeclaredSet declared)
    {
        var servers = before.Members.Length - Leaving(before.Members, declared.Members).Length;
        var sentinels = before.Sentinels.Length - Leaving(before.Sentinels, declared.Sentinels).Length;
        if (servers == 0)
        {
            yield return ServerErrors.TooManyRemovedAtOnce.At(
                declared.Where,
                "None of the existing servers would stay.",
                cause: "Their keys would be lost.",
                remedy: "Declare the old and the new servers, run up, and then remove the old ones.");
        }
        if (sentinels < declared.Quorum)
        {
            yield return ServerErrors.TooManyRemovedAtOnce.At(
                declared.Where,
                $"{sentinels} of the existing Sentinels would stay, and the quorum is {declared.Quorum}.",
                cause: "No failover could start before the new ones run.",
                remedy: "Declare the old and the new Sentinels, run up, and then remove the old ones.");
        }
        else if (sentinels < Majority(before))
        {
            yield return ServerErrors.TooManyRemovedAtOnce.At(
                declared.Where,
                $"{sentinels} of the {before.Sentinels.Length} Sentinels would stay.",
                cause: $"A failover needs {Majority(before)} until the removed ones are forgotten.",
                remedy: $"Remove them in steps: keep at least {Majority(before)}, run up, and then remove more.");
        }
    }

    private static int Majority(DeclaredSet set) => (set.Sentinels.Length / 2) + 1;

    private static bool CanTakeOver(SentinelSetView view, ObservedServer one, ObservedServer master) =>
        one is { IsMaster: false, IsLinkUp: true, Priority: > 0 } && view.Follows(one, master);

    private static IEnumerable<SentinelSetStep> Steps(SentinelSetView view, ObservedServer master)
    {
        var seen = view.Seen;
        // Settings that fewer members can't fulfil are lowered before members leave.
        foreach (var one in view.Watching.Where(one => one.Quorum > view.Declared.Quorum))
            yield return new SentinelSetStep.Set(one.Endpoint, "quorum", $"{view.Declared.Quorum}", $"{one.Quorum}");
        foreach (var one in seen.Answering.Where(one => WriteFence.In(one.Settings) is null))
        {
            var was = one.Settings.GetValueOrDefault("min-replicas-to-write", "");
            if (view.Declared.MinReplicas is { } least && int.TryParse(was, out var now) && now > least)
                yield return new SentinelSetStep.Configure(one.Endpoint, "min-replicas-to-write", $"{least}", was);
        }
        var leaving = seen.Answering.Where(one => view.IsLeaving(one.Endpoint)).ToList();
        foreach (var one in leaving)
        {
            var was = one.Settings.GetValueOrDefault("replica-priority", $"{one.Priority}");
            if (was != "0")
                yield return new SentinelSetStep.Configure(one.Endpoint, "replica-priority", "0", was);
        }
        var unheard = leaving.Where(one => one.RunId != master.RunId && seen.Watching.Any(sentinel =>
            sentinel.Replicas.Any(replica => replica.Priority > 0 && seen.Identity(replica.Endpoint) == one.RunId)))
            .Select(one => one.Endpoint).ToImmutableArray();
        if (!unheard.IsEmpty)
            yield return new SentinelSetStep.Heard(unheard);
        if (view.IsLeaving(master.Endpoint))
            yield return new SentinelSetStep.Switchover(master.Endpoint);
    }
}
