using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Checks whether another client is moving slots. Open slots alone don't prove it, because a killed run leaves them,
/// too; but the servers' command counters only rise while commands are sent.
/// </summary>
internal static class ForeignMoveCheck
{
    private static readonly TimeSpan s_observationTime = TimeSpan.FromMilliseconds(600);

    /// <summary>The counters of commands that only move slots.</summary>
    private static readonly string[] s_moveCommands = ["migrate", "cluster|setslot"];

    /// <summary>Reads the counters twice and compares them, but only if a slot is open.</summary>
    /// <exception cref="DiagnosticException">Another client is moving slots.</exception>
    public static async Task RefuseAsync(
        INodes nodes, string cluster, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var masters = observed.Live.Where(view => view.Self.IsMaster).ToList();
        if (masters.All(view => view.Self.OpenSlots.IsEmpty))
            return;
        var before = await CountCallsAsync(nodes, masters, cancellationToken);
        await Task.Delay(s_observationTime, nodes.Time, cancellationToken);
        var after = await CountCallsAsync(nodes, masters, cancellationToken);
        for (var i = 0; i < masters.Count; i++)
        {
            if (after[i] <= before[i])
                continue;
            var slots = string.Join(", ", masters.SelectMany(view => view.Self.OpenSlots)
                .Select(open => open.Slot).Distinct().Order().Take(5));
            throw new DiagnosticException(ServerErrors.AnotherRun.At(
                $"Redis Cluster \"{cluster}\"",
                $"Slots are open ({slots}), and another client is moving some at {masters[i].Member.Name}."));
        }
    }

    private static async Task<long[]> CountCallsAsync(
        INodes nodes, IEnumerable<NodeView.Live> masters, CancellationToken cancellationToken) =>
        await Task.WhenAll(masters.Select(async view =>
        {
            var replies = await nodes.ExecuteAsync(view.Member, [SlotCommands.Calls], cancellationToken);
            return s_moveCommands.Sum(InfoText.Parse(replies[0].Text).Calls);
        }));
}
