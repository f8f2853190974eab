using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Checks the servers before anything is changed.</summary>
internal sealed class RingPreflight(RingContext context)
{
    private const int MaxDatabases = 1024;

    /// <summary>Returns whether the move is already done; refuses an unsafe one.</summary>
    /// <param name="isResumed">Whether an earlier run of this move has already checked the keys.</param>
    /// <param name="doubt">The finding if it is uncertain whether there was an earlier run; else null.</param>
    /// <exception cref="DiagnosticException">Contains all reasons for a refusal.</exception>
    public async Task<bool> IsDoneAsync(bool isResumed, Diagnostic? doubt, CancellationToken cancellationToken)
    {
        var infos = await RingReader.ReadInfosAsync(context.Nodes, context.Members, cancellationToken);
        var load = await RingReader.ReadAsync(context.Nodes, context.Change, cancellationToken);
        context.Tally.Total = load.Moves.Values.Sum();
        if (!isResumed && load.MisplacedKeys.Sum() > 0)
        {
            var reports = await new RingVerifier(context.Nodes, context.Change).RunAsync(cancellationToken);
            if (reports.All(report => report.MisplacedKeys == 0))
                return true;
        }
        if (context.Options.Mode == RingMoveMode.Cache)
            return false;
        if (doubt is not null && load.MisplacedKeys.Sum() > 0)
            throw new DiagnosticException(doubt);
        var servers = context.Members.Zip(infos, DescribeServer);
        var refusals = RingMoveChecks.Refusals(context.Change, [.. servers], isResumed ? null : load);
        if (!refusals.IsEmpty)
            throw new DiagnosticException(refusals);
        return false;
    }

    /// <exception cref="DiagnosticException">There are keys where the old ring doesn't place them.</exception>
    public async Task RefuseMisplacedKeysAsync(Diagnostic refusal, CancellationToken cancellationToken)
    {
        var load = await RingReader.ReadAsync(context.Nodes, context.Change, cancellationToken);
        if (load.MisplacedKeys.Sum() > 0)
            throw new DiagnosticException(refusal);
    }

    private static RingMoveServer DescribeServer(Model.Cluster.Topology.Member member, InfoText info)
    {
        var otherDatabase = Enumerable.Range(1, MaxDatabases - 1).FirstOrDefault(i => info.Text($"db{i}").Length > 0);
        return new RingMoveServer(member, info.Text("redis_version"))
        {
            MaxMemory = info.Number("maxmemory"),
            UsedMemory = info.CommittedMemory,
            OtherDatabase = otherDatabase == 0 ? null : otherDatabase,
        };
    }
}
