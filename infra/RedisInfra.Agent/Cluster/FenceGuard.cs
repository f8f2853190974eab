using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Executes the decisions of <see cref="ClusterFence"/>, and lifts the fence with which every server starts. While all
/// is well, it sends no command.
/// </summary>
internal sealed class FenceGuard(ServerFiles files, LocalServer server, WitnessPoll poll)
{
    private const string Unheard = "it hasn't heard most masters since its start, and may have been replaced";
    private const string CutOff = "a replica doesn't get its writes, and most masters don't hear it";

    private readonly Pod _pod = files.Pod;
    private readonly ServerFence _fence = new(files, server);
    private ClusterFence _state = new(files.Pod.Time.GetUtcNow());

    /// <summary>How many replicas the master has; null until that is read, and for a replica.</summary>
    private int? _replicas;

    /// <inheritdoc cref="ServerFence.Reason"/>
    public string? Reason => _fence.Reason;

    private DateTimeOffset Now => _pod.Time.GetUtcNow();

    /// <summary>Forgets a server that has ended.</summary>
    public void Reset()
    {
        _fence.Reset();
        _state = new(Now);
        _replicas = null;
    }

    /// <param name="info">The server's answer to INFO replication.</param>
    /// <param name="minReplicas">The server's min-replicas-to-write, when it was last read; null if never.</param>
    public async Task StepAsync(InfoText info, int? minReplicas)
    {
        var isClosed = await _fence.IsClosedAsync(minReplicas);
        if (isClosed && await MayHaveMissedElectionAsync())
        {
            await _fence.CloseAsync(Unheard);
            return;
        }

        await SeekProofAsync(info);
        var step = _state.Next(Now);
        if (step == FenceStep.Open && isClosed)
        {
            await _fence.OpenAsync(Reason is null ? null : "no replica can have replaced it unnoticed");
        }
        else if (step == FenceStep.Close)
        {
            if (!isClosed)
                await CancelImportsAsync();
            await _fence.CloseAsync(CutOff);
        }
        else if (isClosed)
        {
            await _fence.CloseAsync(Reason ?? "it isn't certain yet that no replica has replaced it");
        }
    }

    /// <summary>The members that were heard have told the server of an election before it lists its slots.</summary>
    private async Task<bool> MayHaveMissedElectionAsync()
    {
        // A cut closes the links too, but that fence has its own proof.
        if (Reason == CutOff)
            return false;
        var heard = await server.ReadHeardMembersAsync();
        return ShardRole.MayHaveMissedElection(await server.ReadNodesAsync(), heard);
    }

    private async Task SeekProofAsync(InfoText info)
    {
        if (poll.Take() is { } witnesses)
            _state = _state.After(witnesses);
        var isMaster = info.Text("role") == "master";
        _replicas = isMaster && _replicas is { } known ? Math.Max(known, info.Replicas.Count()) : null;
        if (!isMaster || await AreAllAcknowledgingAsync(ClusterFence.CountAcknowledging(info)))
            _state = _state.WithProof(Now);
    }

    /// <summary>If they aren't, this asks the other masters.</summary>
    private async Task<bool> AreAllAcknowledgingAsync(int acknowledging)
    {
        if (acknowledging >= _replicas)
            return true;
        var known = await server.ReadNodesAsync();
        _replicas = known.ShardPeers.Count();
        if (acknowledging >= _replicas || known.Self is not { HasSlots: true })
            return true;
        poll.Ask(known);
        return false;
    }

    /// <summary>Redis below 8.12 would refuse the imported keys too, and still take their slots (hazard 23).</summary>
    private async Task CancelImportsAsync()
    {
        var cancellations = SlotMigrations.Active(await server.SendManyAsync([SlotMigrations.RedisList]))
            .Where(migration => migration.GetValueOrDefault("operation") == "import")
            .Select(import => RespCommand.Create("CLUSTER", "MIGRATION", "CANCEL", "ID", import["id"]))
            .ToArray();
        if (cancellations.Length > 0)
            await server.SendManyAsync(cancellations);
    }
}
