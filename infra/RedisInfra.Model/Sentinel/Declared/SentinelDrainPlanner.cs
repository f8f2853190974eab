using System.Collections.Immutable;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>
/// Plans the steps before pods are removed: leaving servers can't be promoted any more, and a leaving master switches
/// over. Leaving Sentinels need no step: when they are gone, the agents make the other Sentinels forget them.
/// </summary>
public static class SentinelDrainPlanner
{
    /// <param name="observed">The observed members of both declarations, and all instances that they know.</param>
    /// <param name="before">The former declaration.</param>
    /// <param name="declared">The new declaration.</param>
    public static SentinelSetPlan Plan(ObservedSet observed, DeclaredSet before, DeclaredSet declared)
    {
        var servers = Leaving(before.Members, declared.Members);
        var sentinels = Leaving(before.Sentinels, declared.Sentinels);
        if (servers.IsEmpty && sentinels.IsEmpty)
            return new SentinelSetPlan.Settled();
        var refused = CheckTooManyRemoved(before, declared)
            .Concat(SentinelSetRefusals.Denied(observed)).ToImmutableArray();
        if (!refused.IsEmpty)
            return new SentinelSetPlan.Refused(refused);
        var view = new SentinelSetView(observed, declared, [.. servers, .. sentinels]);
        if (!observed.Watching.Any())
        {
            return new SentinelSetPlan.NotReady([ServerErrors.Unreachable.At(
                declared.Where,
                "No Sentinel answers, so the present master isn't known.",
                remedy: "Start the Sentinels. If their StatefulSet is missing, first run up with the previous size.")]);
        }
        var unclear = SentinelHealth.Check(observed).Where(SentinelHealth.IsUnclear).ToImmutableArray();
        if (observed.Master is not { } master || !unclear.IsEmpty)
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
        if (view.IsLeaving(master.Endpoint) && !view.Members.Any(server => CanBePromoted(view, server, master)))
        {
            return new SentinelSetPlan.Refused([ServerErrors.NoReplicaToPromote.At(
                declared.Where,
                $"The master {master.Endpoint} would be removed, and no replica that stays is connected to it.")]);
        }
        ImmutableArray<Diagnostic> incomplete = [.. CheckSuccessors(view, master)];
        if (!incomplete.IsEmpty)
            return new SentinelSetPlan.Refused(incomplete);
        ImmutableArray<SentinelSetStep> steps = [.. Steps(view, master)];
        return steps.IsEmpty ? new SentinelSetPlan.Settled() : new SentinelSetPlan.Steps(steps);
    }

    /// <summary>Members that aren't declared any more, by name.</summary>
    public static ImmutableArray<DeclaredMember> Leaving(
        ImmutableArray<DeclaredMember> before, ImmutableArray<DeclaredMember> after) =>
        [.. before.Where(member => after.All(other => other.Name != member.Name))];

    /// <summary>Refuses to replace all servers, or too many Sentinels, at once.</summary>
    private static IEnumerable<Diagnostic> CheckTooManyRemoved(DeclaredSet before, DeclaredSet declared)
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

    /// <summary>Refuses to remove a master if a replica that may succeed it provably lacks some of its keys.</summary>
    private static IEnumerable<Diagnostic> CheckSuccessors(SentinelSetView view, ObservedServer master)
    {
        if (!view.IsLeaving(master.Endpoint))
            yield break;

        var successors = view.Members.Where(server => !server.IsLoading && CanBePromoted(view, server, master));
        foreach (var replica in successors.Where(server => server.SampleKeys().LacksKeysOf(master.SampleKeys())))
        {
            var name = view.Declared.NameOf(replica.Endpoint);
            yield return HealthErrors.ReplicaDiffers.At(
                view.Declared.Where,
                $"The master {master.Endpoint} would be removed with {Amounts.Count(master.Keys, "key")}, and its "
                + $"replica {name} has only {Amounts.Count(replica.Keys)}.",
                remedy: $"{DestructiveAdvice.ResynchronizeReplica(name)}.");
        }
    }

    private static int Majority(DeclaredSet set) => (set.Sentinels.Length / 2) + 1;

    /// <summary>Whether some Sentinel hasn't learned yet that the server's priority is 0.</summary>
    private static bool MayStillBePromoted(ObservedSet set, ObservedServer server) => set.Watching
        .SelectMany(sentinel => sentinel.Replicas)
        .Any(replica => replica.Priority > 0 && set.Identity(replica.Endpoint) == server.RunId);

    private static bool CanBePromoted(SentinelSetView view, ObservedServer server, ObservedServer master) =>
        server is { IsMaster: false, IsLinkUp: true, Priority: > 0 } && view.Follows(server, master);

    private static IEnumerable<SentinelSetStep> Steps(SentinelSetView view, ObservedServer master)
    {
        var observed = view.Observation;
        // Settings that fewer members can't fulfil are lowered before members leave.
        var quorum = view.Declared.Quorum;
        foreach (var sentinel in view.Watching.Where(sentinel => sentinel.Quorum > quorum))
            yield return new SentinelSetStep.Set(sentinel.Endpoint, "quorum", $"{quorum}", $"{sentinel.Quorum}");
        foreach (var server in observed.Answering.Where(server => !WriteFence.IsAnyIn(server.Settings)))
        {
            const string Setting = WriteFence.ReplicasSetting;
            var current = server.Settings.GetValueOrDefault(Setting, "");
            if (view.Declared.MinReplicas is { } least && int.TryParse(current, out var number) && number > least)
                yield return new SentinelSetStep.Configure(server.Endpoint, Setting, $"{least}", current);
        }
        var leaving = observed.Answering.Where(server => view.IsLeaving(server.Endpoint)).ToList();
        foreach (var server in leaving)
        {
            var current = server.Settings.GetValueOrDefault("replica-priority", $"{server.Priority}");
            if (current != "0")
                yield return new SentinelSetStep.Configure(server.Endpoint, "replica-priority", "0", current);
        }
        var unheard = leaving.Where(server => server.RunId != master.RunId && MayStillBePromoted(observed, server))
            .Select(server => server.Endpoint).ToImmutableArray();
        if (!unheard.IsEmpty)
            yield return new SentinelSetStep.Heard(unheard);
        if (view.IsLeaving(master.Endpoint))
            yield return new SentinelSetStep.Switchover(master.Endpoint);
    }
}
