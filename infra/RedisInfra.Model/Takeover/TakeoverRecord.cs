using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Takeover;

/// <summary>What a later run must know of a takeover.</summary>
/// <param name="Source">As <see cref="TakeoverRequest.Source"/>.</param>
/// <param name="Stage">How far the takeover has come.</param>
/// <param name="Fence">The takeover's fence.</param>
/// <param name="Old">The servers that may have this fence, and their Sentinels.</param>
public sealed record TakeoverRecord(string Source, TakeoverStage Stage, WriteFence Fence, IReadOnlyList<OldServer> Old)
{
    /// <summary>How to remove the old installation, but not the Services that clients still use.</summary>
    public string Advice { get; set; } = "";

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

    /// <summary>The old StatefulSets that start no pods after the switch. A new pod would have no fence.</summary>
    public IReadOnlyList<string> StatefulSets { get; set; } = [];

    /// <summary>
    /// The next value of <see cref="Old"/>: the servers that were just found, and the servers whose fence an earlier
    /// attempt couldn't lift. Only this record has the original settings of the latter.
    /// </summary>
    public IReadOnlyList<OldServer> IncludeStillFenced(IReadOnlyList<OldServer> found)
    {
        var unreachable = Old.ExceptBy(found.Select(server => server.Location), server => server.Location);
        return [.. found.Select(WithOriginalSettings), .. unreachable];

        OldServer WithOriginalSettings(OldServer server)
        {
            var earlier = Old.FirstOrDefault(old => old.Location == server.Location);
            return server with { Settings = earlier?.Settings ?? server.Settings };
        }
    }
}
