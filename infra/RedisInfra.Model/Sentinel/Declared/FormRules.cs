using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Plans the first setup of servers that no Sentinel watches yet.</summary>
internal static class FormRules
{
    /// <summary>
    /// Chooses a master; all servers must answer. A server with keys never becomes a replica of one without these keys.
    /// </summary>
    public static SentinelSetPlan Plan(SentinelSetView view)
    {
        var heads = view.Members.Where(one => one.IsMaster).ToList();
        if (heads.Count == 0)
        {
            return new SentinelSetPlan.NotReady([new Diagnostic(
                "RI3504", view.Declared.Where, "none of its servers is a master",
                "it isn't known which one has the newest data",
                "Find the last master in their logs, and run REPLICAOF NO ONE there")]);
        }
        var master = heads.FirstOrDefault(one => one.Keys > 0)
            ?? heads.FirstOrDefault(one => view.Members.Any(other => view.Follows(other, one))) ?? heads[0];
        var others = view.Members.Where(one => one.RunId != master.RunId && !view.Follows(one, master)).ToList();
        var lost = others.Where(one => one.Keys > 0).ToList();
        // If the master is empty, its replicas lose their keys as soon as they connect, so this is refused.
        if (master.Keys == 0)
            lost = [.. view.Members.Where(one => one.Keys > 0)];
        if (lost.Count > 0)
            return new SentinelSetPlan.Refused([.. lost.Select(one => Loss(one, master))]);
        return new SentinelSetPlan.Steps(
        [
            .. others.Select(one => new SentinelSetStep.Follow(one.Endpoint, master.Endpoint)),
            .. view.Sentinels.SelectMany(one => Watch(view.Declared, one.Endpoint, master.Endpoint)),
            .. SentinelSetPlanner.ServerOptions(view),
        ]);
    }

    /// <summary>The steps that make a Sentinel watch the master.</summary>
    public static IEnumerable<SentinelSetStep> Watch(DeclaredSet declared, string sentinel, string master) =>
    [
        new SentinelSetStep.Monitor(sentinel, master, declared.Quorum),
        .. declared.SignsIn ? (SentinelSetStep[])[new SentinelSetStep.SignIn(sentinel)] : [],
        .. declared.SentinelOptions.Where(one => one.Option != "quorum")
            .Select(one => new SentinelSetStep.Set(sentinel, one.Option, one.Value, "")),
    ];

    private static Diagnostic Loss(ObservedServer one, ObservedServer master) => new("RI3542",
        $"server {one.Endpoint}", $"it has {Amounts.Count(one.Keys, "key")} and isn't up to date with "
            + $"{master.Endpoint}, which has {Amounts.Count(master.Keys, "key")}",
        "as its replica it would lose them",
        "Run REPLICAOF NO ONE on the server with the right keys. The other server has to be empty. "
            + DestructiveAdvice.EmptyServer("either server", Evidence.None));
}
