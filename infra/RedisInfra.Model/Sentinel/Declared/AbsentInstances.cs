using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Verifies a set of which some servers or Sentinels are absent because of their nodes.</summary>
public static class AbsentInstances
{
    /// <summary>The findings that absent instances cause, and that last until these instances return.</summary>
    private static readonly DiagnosticDescriptor[] s_consequences =
    [
        ServerErrors.Unreachable, ServerErrors.LittleRedundancy, SentinelErrors.StaleReplica,
        SentinelErrors.StaleSentinel, SentinelErrors.NoQuorum, SentinelErrors.WrongQuorum, SentinelErrors.FewSentinels,
    ];

    /// <summary>
    /// Plans like <see cref="SentinelSetPlanner"/>, but doesn't wait for absent pods if the rest of the set works. No
    /// Sentinel forgets an absent instance, because the instance may return.
    /// </summary>
    /// <param name="absent">The names of the absent pods.</param>
    public static SentinelSetPlan Plan(
        ObservedSet observed, DeclaredSet declared, IReadOnlyCollection<DeclaredMember> leaving,
        IReadOnlyCollection<string> absent)
    {
        var plan = SentinelSetPlanner.Plan(observed, declared, leaving);
        if (absent.Count == 0 || plan is not SentinelSetPlan.NotReady waiting)
            return plan;

        var view = new SentinelSetView(observed, declared, leaving);
        var working = view.Members.Where(server => !server.IsLoading).Select(server => server.Endpoint)
            .Concat(view.Watching.Select(sentinel => sentinel.Endpoint)).ToHashSet();
        var doOthersWork = declared.Members.Concat(declared.Sentinels)
            .All(instance => working.Contains(instance.Endpoint) || absent.Contains(instance.Name));
        var serves = observed.Master is null
            ? HasWorkingAbsentMaster(view)
            : waiting.Reasons.All(finding => s_consequences.Any(finding.Is));
        return doOthersWork && serves ? new SentinelSetPlan.Settled() : plan;
    }

    /// <summary>A master whose node has only lost the API server keeps its replicas and its Sentinels.</summary>
    private static bool HasWorkingAbsentMaster(SentinelSetView view)
    {
        var masters = view.Watching.Select(sentinel => sentinel.Master).Distinct().ToList();
        var isAbsent = masters.Count == 1 && !view.Observation.AnswersAt(masters[0]);
        var isUp = view.Watching.All(sentinel => sentinel.MasterFlags is ["master"]);
        return isAbsent && isUp && view.Members.All(server => server is { IsMaster: false, IsLinkUp: true });
    }
}
