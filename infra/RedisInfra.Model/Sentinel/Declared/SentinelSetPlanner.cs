using System.Collections.Immutable;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Plans the steps that form a declared set or correct differences; usually there are none.</summary>
public static class SentinelSetPlanner
{
    private const string Priority = "replica-priority";

    /// <summary>The plan.</summary>
    /// <param name="seen">The observed declared instances, and all instances that they know.</param>
    /// <param name="declared">The declaration.</param>
    /// <param name="leaving">Instances that aren't declared any more: their end is awaited, not refused.</param>
    public static SentinelSetPlan Plan(
        ObservedSet seen, DeclaredSet declared, IReadOnlyCollection<DeclaredMember> leaving)
    {
        if (seen.Answering.Any(one => WriteFence.In(one.Settings) is not null))
        {
            return new SentinelSetPlan.Refused([new Diagnostic("RI8022", declared.Where,
                "it should take writes", "a takeover has fenced it, so it is left as it is",
                "When that has finished, remove this deployment")]);
        }
        var view = new SentinelSetView(seen, declared, leaving);
        var refused = DeclaredRules.Check(declared).AddRange(SentinelSetRefusals.Find(view));
        if (!refused.IsEmpty)
            return new SentinelSetPlan.Refused(refused);
        var missing = Missing(seen, declared).ToImmutableArray();
        if (seen.Watching.Any())
            return Settle(view, missing);
        return missing.IsEmpty ? FormRules.Plan(view) : new SentinelSetPlan.NotReady(missing);
    }

    /// <summary>Steps for options of servers and Sentinels that differ from the declaration.</summary>
    internal static IEnumerable<SentinelSetStep> Options(SentinelSetView view, bool isWhole)
    {
        foreach (var one in view.Watching)
        {
            foreach (var (option, value) in view.Declared.SentinelOptions)
            {
                var was = one.Settings.GetValueOrDefault(option, "");
                // A higher quorum is set only when the new Sentinels are there to reach it.
                var waits = option == "quorum" && !isWhole && view.Declared.Quorum > one.Quorum;
                if (was != value && !waits)
                    yield return new SentinelSetStep.Set(one.Endpoint, option, value, was);
            }
        }
        foreach (var step in ServerOptions(view))
            yield return step;
    }

    /// <summary>
    /// Steps for options of servers. A cancelled drain leaves a priority of 0, which is reset. A replica without a link
    /// keeps it: it may be empty, and Sentinels must not promote it.
    /// </summary>
    internal static IEnumerable<SentinelSetStep> ServerOptions(SentinelSetView view) =>
        from one in view.Members
        from option in view.Declared.ServerOptions.Append((Option: Priority, Value: "100"))
        let was = one.Settings.GetValueOrDefault(option.Option, "")
        where option.Option == Priority ? was == "0" && (one.IsMaster || one.IsLinkUp)
            : was.Length > 0 && was != option.Value
        select (SentinelSetStep)new SentinelSetStep.Configure(one.Endpoint, option.Option, option.Value, was);

    private static SentinelSetPlan Settle(SentinelSetView view, ImmutableArray<Diagnostic> missing)
    {
        var seen = view.Seen;
        if (seen.Master is not { } master)
            return new SentinelSetPlan.NotReady([.. missing, .. SentinelHealth.Check(seen).Where(IsError)]);
        var at = seen.Watching.First().Master;
        var steps = ImmutableArray.CreateBuilder<SentinelSetStep>();
        // A server that no Sentinel knows has just been started alone; one with keys was refused before.
        steps.AddRange(view.Members.Where(one => one.IsMaster && one.RunId != master.RunId && one.Keys == 0
            && !one.IsLoading && !view.IsKnown(one)).Select(one => new SentinelSetStep.Follow(one.Endpoint, at)));
        foreach (var one in view.Sentinels.Where(one => !one.IsWatching))
            steps.AddRange(FormRules.Watch(view.Declared, one.Endpoint, at));
        if (view.Declared.SignsIn)
            steps.AddRange(view.Watching.Where(IsCutOff).Select(one => new SentinelSetStep.SignIn(one.Endpoint)));
        steps.AddRange(Options(view, isWhole: missing.IsEmpty));
        var stale = PruneRules.Stale(seen);
        var why = stale.IsEmpty ? ImmutableArray<Diagnostic>.Empty : PruneRules.Refusals(seen);
        if (steps.Count == 0 && !why.IsEmpty)
            return new SentinelSetPlan.NotReady([.. missing, .. why]);
        // Also beside other steps: a Sentinel that has just got its password is disconnected for a moment.
        if (!stale.IsEmpty && why.IsEmpty)
            steps.Add(new SentinelSetStep.Forget(stale));
        if (steps.Count > 0)
            return new SentinelSetPlan.Steps(steps.ToImmutable());
        var left = missing.AddRange(Unsettled(view, master));
        return left.IsEmpty ? new SentinelSetPlan.Settled() : new SentinelSetPlan.NotReady(left);
    }

    private static IEnumerable<Diagnostic> Missing(ObservedSet seen, DeclaredSet declared)
    {
        foreach (var one in declared.Sentinels)
        {
            var found = seen.Sentinels.FirstOrDefault(other => other.Endpoint == one.Endpoint);
            if (found?.Problem is null && found is not null)
                continue;
            yield return Gone("sentinel", one, found?.Problem ?? "it wasn't asked");
        }
        foreach (var one in declared.Members)
        {
            var found = seen.Servers.FirstOrDefault(other => other.Endpoint == one.Endpoint);
            if (found is { Problem: null, IsLoading: false })
                continue;
            yield return Gone("server", one, found?.Problem
                ?? (found is null ? "it wasn't asked" : "it is still loading its data"));
        }
    }

    private static Diagnostic Gone(string what, DeclaredMember one, string problem) => new("RI3540",
        $"{what} {one.Name} ({one.Endpoint})", problem.TrimEnd('.'), "every declared one must answer",
        "Check its pod, and run up again");

    private static IEnumerable<Diagnostic> Unsettled(SentinelSetView view, ObservedServer master)
    {
        foreach (var found in SentinelHealth.Check(view.Seen).Where(IsError))
            yield return found;
        var gone = view.Seen.Answering.Where(one => view.IsLeaving(one.Endpoint)).Select(one => one.Endpoint)
            .Concat(view.LeavingSentinels.Where(one => one.IsWatching).Select(one => one.Endpoint));
        foreach (var endpoint in gone)
        {
            yield return new Diagnostic("RI3545", endpoint, "it isn't declared any more and still answers",
                "until it stops, the others would discover it again", "Check why its pod still exists");
        }
        foreach (var one in view.Watching)
        {
            var known = one.Replicas.Select(replica => view.Seen.Identity(replica.Endpoint)).ToHashSet();
            foreach (var server in view.Members.Where(two => two.RunId != master.RunId && !known.Contains(two.RunId)))
            {
                yield return new Diagnostic("RI3546", $"sentinel {one.Endpoint}",
                    $"it doesn't know the replica {server.Endpoint}", "it couldn't promote it",
                    "Wait 10 s, until it asks the master again; otherwise check the replica's link");
            }
        }
    }

    /// <summary>
    /// Whether a Sentinel can't connect to a master that answers here. It gets the password again; other causes aren't
    /// corrected.
    /// </summary>
    private static bool IsCutOff(ObservedSentinel one) =>
        one.MasterFlags.Contains("disconnected") || one.MasterFlags.Contains("s_down");

    private static bool IsError(Diagnostic found) => found.Severity == Severity.Error;
}
