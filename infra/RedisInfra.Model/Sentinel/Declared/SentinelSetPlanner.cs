using System.Collections.Immutable;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>
/// Verifies a set against its declaration. The agents form the set and assign all roles, so this mostly waits for them.
/// It only plans what no agent does: reverting settings that a drain or a person has changed, and making Sentinels
/// forget removed replicas.
/// </summary>
public static class SentinelSetPlanner
{
    private const string Priority = "replica-priority";

    /// <param name="observed">The observed declared instances, and all instances that they know.</param>
    /// <param name="declared">The declaration.</param>
    /// <param name="leaving">Instances that aren't declared any more: their end is awaited, not refused.</param>
    public static SentinelSetPlan Plan(
        ObservedSet observed, DeclaredSet declared, IReadOnlyCollection<DeclaredMember> leaving)
    {
        if (observed.Answering.Any(server => WriteFence.In(server.Settings) is not null))
        {
            return new SentinelSetPlan.Refused([TakeoverErrors.AlreadyFenced.At(
                declared.Where, "A takeover has fenced this Sentinel set, so it is left as it is.",
                remedy: "When that takeover has finished, remove this deployment.")]);
        }
        var view = new SentinelSetView(observed, declared, leaving);
        var refused = SentinelSetRefusals.Find(view).ToImmutableArray();
        if (!refused.IsEmpty)
            return new SentinelSetPlan.Refused(refused);
        var missing = Missing(observed, declared).ToImmutableArray();
        if (observed.Master is not { } master)
            return new SentinelSetPlan.NotReady([.. missing, .. SentinelHealth.Check(observed).Where(IsError)]);

        ImmutableArray<SentinelSetStep> settings =
            [.. SentinelSettings(view, isComplete: missing.IsEmpty), .. ServerSettings(view)];
        if (!settings.IsEmpty)
            return new SentinelSetPlan.Steps(settings);

        var pending = missing.AddRange(Unsettled(view, master));
        if (pending.IsEmpty)
            return new SentinelSetPlan.Settled();
        if (pending.Any(finding => !finding.Is(SentinelErrors.StaleReplica)))
            return new SentinelSetPlan.NotReady(pending);

        // A Sentinel that was reset can't fail over until it knows all others and all replicas again. Until then the
        // set has other findings, so only one Sentinel is reset at a time.
        var sentinel = StaleInstances.Find(observed)[0].KnownBy[0];
        return new SentinelSetPlan.Steps([new SentinelSetStep.ForgetReplicas(sentinel)]);
    }

    private static IEnumerable<SentinelSetStep> SentinelSettings(SentinelSetView view, bool isComplete)
    {
        foreach (var sentinel in view.Watching)
        {
            foreach (var (option, value) in view.Declared.SentinelOptions)
            {
                var current = sentinel.Settings.GetValueOrDefault(option, "");
                // A higher quorum is set only when the new Sentinels are there to reach it.
                var isTooEarly = option == "quorum" && !isComplete && view.Declared.Quorum > sentinel.Quorum;
                if (current != value && !isTooEarly)
                    yield return new SentinelSetStep.Set(sentinel.Endpoint, option, value, current);
            }
        }
    }

    private static IEnumerable<SentinelSetStep> ServerSettings(SentinelSetView view)
    {
        foreach (var member in view.Members)
        {
            // The agent of a fenced master sets the declared value itself, when it lifts the fence.
            var options = WriteFence.IsAnyIn(member.Settings) ? [] : view.Declared.ServerOptions;
            foreach (var (option, value) in options)
            {
                var current = member.Settings.GetValueOrDefault(option, "");
                if (current.Length > 0 && current != value)
                    yield return new SentinelSetStep.Configure(member.Endpoint, option, value, current);
            }

            if (member.LacksItsPriority)
                yield return new SentinelSetStep.Configure(member.Endpoint, Priority, "100", "0");
        }
    }

    private static IEnumerable<Diagnostic> Missing(ObservedSet observed, DeclaredSet declared)
    {
        foreach (var member in declared.Sentinels)
        {
            var sentinel = observed.Sentinels.FirstOrDefault(other => other.Endpoint == member.Endpoint);
            if (sentinel is not { Problem: null })
                yield return Unavailable("sentinel", member, sentinel?.Problem ?? "it wasn't asked");
        }

        foreach (var member in declared.Members)
        {
            var server = observed.Servers.FirstOrDefault(other => other.Endpoint == member.Endpoint);
            if (server is null)
                yield return Unavailable("server", member, "it wasn't asked");
            else if (server.Problem is not null || server.IsLoading)
                yield return Unavailable("server", member, server.Problem ?? "it is still loading its data");
        }
    }

    private static Diagnostic Unavailable(string kind, DeclaredMember member, string problem) =>
        ServerErrors.Unreachable.At(
            $"{kind} {member.Name} ({member.Endpoint})", $"This {kind} isn't available: {problem.TrimEnd('.')}.");

    private static IEnumerable<Diagnostic> Unsettled(SentinelSetView view, ObservedServer master)
    {
        foreach (var finding in SentinelHealth.Check(view.Observation).Where(IsError))
            yield return finding;
        if (WriteFence.IsAnyIn(master.Settings))
            yield return PlacementErrors.MasterFenced.At($"master {master.Endpoint}");
        var leavingServers = view.Observation.Answering.Select(server => server.Endpoint).Where(view.IsLeaving);
        var leavingSentinels = view.LeavingSentinels.Where(sentinel => sentinel.IsWatching)
            .Select(sentinel => sentinel.Endpoint);
        foreach (var endpoint in leavingServers.Concat(leavingSentinels))
        {
            yield return SentinelErrors.Undeclared.At(
                endpoint,
                "This server or Sentinel isn't declared any more, and still answers.",
                cause: "Until it stops, the others would discover it again.",
                remedy: "Check why its pod still exists.");
        }
        foreach (var sentinel in view.Watching)
        {
            var known = sentinel.Replicas.Select(replica => view.Observation.Identity(replica.Endpoint)).ToHashSet();
            var replicas = view.Members.Where(member => member.RunId != master.RunId);
            foreach (var server in replicas.Where(replica => !known.Contains(replica.RunId)))
            {
                yield return SentinelErrors.PeerUnknown.At(
                    $"sentinel {sentinel.Endpoint}",
                    $"This Sentinel doesn't know the replica {server.Endpoint}.",
                    cause: "It couldn't promote that replica.",
                    remedy: "Wait 10 s, until it asks the master again. If the error remains, check the replica's "
                        + "link.");
            }
        }
    }

    private static bool IsError(Diagnostic finding) => finding.Severity == Severity.Error;
}
