using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover;

/// <summary>What a later run must know of a takeover.</summary>
/// <param name="Source">As <see cref="TakeoverRequest.Source"/>.</param>
/// <param name="Stage">How far the takeover has come.</param>
/// <param name="Fence">The takeover's fence.</param>
/// <param name="Old">The servers that may have this fence, and their Sentinels.</param>
public sealed record TakeoverRecord(string Source, TakeoverStage Stage, WriteFence Fence, IReadOnlyList<OldServer> Old)
    : IDocument
{
    /// <summary>
    /// The write counters that the target's masters have as long as only the copy has written to them.
    /// </summary>
    public IReadOnlyList<WriteCounters> TargetWrites { get; set; } = [];

    /// <summary>
    /// How often a run has cleaned up after an interrupted run. If the interrupted run is still alive, it sees that
    /// the count has changed, and doesn't overwrite this record.
    /// </summary>
    public int Recoveries { get; set; }

    /// <summary>
    /// The label selectors of the old twemproxy pods. Their clients stay connected until these pods stop.
    /// </summary>
    public IReadOnlyList<string> Proxies { get; set; } = [];

    /// <summary>
    /// The ports of the pools in the source's nutcracker.yml; null without such a file. They are recorded so that an
    /// interrupted switch can be finished without the file.
    /// </summary>
    public IReadOnlyList<int>? PoolPorts { get; set; }

    /// <summary>The workloads that run nothing but the source. They start no pods after the switch.</summary>
    public IReadOnlyList<OldWorkload> Workloads { get; set; } = [];

    /// <summary>The switched Services, as they were before.</summary>
    public IReadOnlyList<OldObject> Services { get; set; } = [];

    /// <summary>The Secrets of a predecessor that the target keeps, as they were before.</summary>
    public IReadOnlyList<OldObject> Secrets { get; set; } = [];

    /// <summary>The number of the source's keys without an expiry time, at the switch.</summary>
    public long PersistentKeys { get; set; }

    /// <summary>Whether clients could write to an old master after the switch.</summary>
    public bool WasWritableAgain { get; set; }

    /// <summary>The servers of the target that a rollback may have fenced, as they were before.</summary>
    public IReadOnlyList<OldServer> FencedTarget { get; set; } = [];

    /// <summary>The old workloads and their PVCs.</summary>
    public IEnumerable<(string Kind, string Name)> OldObjects =>
        WorkloadsAnd(Workloads.SelectMany(workload => workload.Pvcs));

    /// <summary>The old workloads, and the PVCs of the old masters.</summary>
    public IEnumerable<(string Kind, string Name)> NeededForRollback =>
        WorkloadsAnd(Old.Where(server => server.IsMaster).SelectMany(master => master.Pvcs));

    /// <summary>Whether the stored record is lost, and only the marker in the target shows the switch.</summary>
    public bool IsFromMarker => Stage == TakeoverStage.Switched && Old.Count == 0;

    /// <summary>Whether a rollback has made the source the valid side.</summary>
    public bool IsSourceValidAgain => Stage is TakeoverStage.RollingBack or TakeoverStage.RolledBack;

    /// <summary>The finding for a record that <see cref="IsFromMarker"/>.</summary>
    public static Diagnostic Lost(string where) => SharedErrors.RecordUnusable.At(
        where, "The servers have taken over a source, but the Secret with the takeover's record is missing.",
        cause: "The old servers can neither be checked nor started without that record.",
        remedy: "See docs/runbooks/takeover.md#a-lost-record.");

    /// <summary>
    /// The next value of <see cref="Old"/>: the servers that were just found, and the servers whose fence an earlier
    /// attempt couldn't lift. Only this record has the original settings of the latter.
    /// </summary>
    public IReadOnlyList<OldServer> IncludeStillFenced(IReadOnlyList<OldServer> found)
    {
        var unreachable = Old.ExceptBy(found.Select(server => server.Location), server => server.Location)
            .Select(server => server with { IsMaster = false });
        return [.. found.Select(WithOriginalSettings), .. unreachable];

        OldServer WithOriginalSettings(OldServer server)
        {
            var earlier = Old.FirstOrDefault(old => old.Location == server.Location);
            return server with { Settings = earlier?.Settings ?? server.Settings };
        }
    }

    private IEnumerable<(string Kind, string Name)> WorkloadsAnd(IEnumerable<string> pvcs) =>
        Workloads.Select(workload => (workload.Kind, workload.Name)).Concat(pvcs.Select(pvc => (Kinds.Pvc, pvc)));
}

/// <summary>How far a takeover has come. Each stage is stored before its work begins.</summary>
public enum TakeoverStage
{
    /// <summary>The keys of the target are only copies. Clients use the source, which may be fenced.</summary>
    Copying,

    /// <summary>The target has all keys, and its keys are now the valid data. Nothing is ever copied again.</summary>
    Switching,

    /// <summary>Clients use the target. The user removes the source, or rolls back.</summary>
    Switched,

    /// <summary>The old servers start for a rollback. The target has the valid data, but may be fenced.</summary>
    RestartingSource,

    /// <summary>The old servers work, and their keys are the valid data again.</summary>
    RollingBack,

    /// <summary>Clients use the source again, and the target is fenced.</summary>
    RolledBack,
}
