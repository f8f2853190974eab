using System.Globalization;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Sets cluster-replica-no-failover while a replica is barred, held for a move, or has an <see cref="ElectionDelay"/>.
/// Failovers that are ordered ignore this setting. While all is well, the guard sends no command.
/// </summary>
internal sealed class ElectionGuard(
    ServerFiles files, LocalServer server, EligibilityWatcher eligibility, SlotMoveGuard moves, WitnessPoll poll)
{
    private const string MovingReason = "slots are moving to or from this shard";

    /// <summary>For this time, the answers of other masters show that no slot is in transit.</summary>
    private static readonly TimeSpan s_answerLifetime = TimeSpan.FromSeconds(5);

    private readonly Pod _pod = files.Pod;
    private Witnesses? _witnesses;
    private ElectionDelay? _delay;
    private DateTimeOffset _orderedAt;

    /// <summary>Whether the server has the setting; null if that hasn't been checked.</summary>
    private bool? _isMarked;

    private DateTimeOffset Now => _pod.Time.GetUtcNow();

    private bool IsNeverElected =>
        files.DeclaredValue(ClusterSettings.NoFailover, "no").Equals("yes", StringComparison.OrdinalIgnoreCase);

    /// <summary>The next server starts with its declared settings.</summary>
    public void Reset() => _isMarked = null;

    /// <param name="info">The answer to INFO; null unless the server answers, and has loaded its data.</param>
    /// <param name="hasWrongMaster">See <see cref="ElectionInput.HasWrongMaster"/>.</param>
    public async Task StepAsync(InfoText? info, bool hasWrongMaster)
    {
        if (poll.Take() is { } witnesses)
        {
            _witnesses = witnesses;
            eligibility.Hear(witnesses.Testimony);
        }

        eligibility.Step(info, hasWrongMaster);
        try
        {
            if (info is not null)
                await ApplyAsync();
        }
        finally
        {
            eligibility.Save();
        }
    }

    /// <summary>Answers <see cref="AgentCall.HoldForMove"/>.</summary>
    public async Task<AgentReply> HoldForMoveAsync(AgentCall.HoldForMove call)
    {
        moves.Accept(call);
        var info = await server.WatchAsync();
        if (info.IsLoading)
            return new(AgentOutcome.Unavailable, "its server loads its data");
        await moves.StepAsync(info);
        await ApplyAsync();
        return AgentReply.Done;
    }

    /// <summary>Gives the server the setting that follows from the last step, and from the move.</summary>
    private async Task ApplyAsync()
    {
        // The switchover uses the same settings for a pod that stops.
        if (_pod.IsLeaving || IsNeverElected)
        {
            Reset();
            return;
        }

        if (_isMarked is null)
        {
            _isMarked = ElectionMark.IsIn(await server.GetSettingsAsync(ElectionMark.Setting));
            _delay = _isMarked is true ? new(Now) : null;
        }

        var replica = eligibility.State?.Replica;
        var isSettled = replica is { IsCurrent: true } && _isMarked is false && !eligibility.IsBarred
            && !eligibility.NeedsTestimony && moves.HoldForElections is null;
        await MarkAsync(replica is null || isSettled ? null : await FindObstacleAsync(replica));
        if (isSettled)
            eligibility.Await(null);
    }

    /// <returns>Why the replica must start no election, as a clause; null if it may.</returns>
    private async Task<string?> FindObstacleAsync(ReplicaState replica)
    {
        var known = await server.ReadNodesAsync();
        var master = known.Find(known.Self?.Master);
        var hold = moves.HoldForElections;
        var isMasterSilent = !replica.IsCurrent || master is { IsFailing: true };
        if (eligibility.NeedsTestimony || (hold is not null && isMasterSilent))
            poll.Ask(known, hold);

        var isFresh = _witnesses?.MasterId == master?.Id && Now - _witnesses?.AskedAt < s_answerLifetime;
        var witnesses = isFresh ? _witnesses : null;
        var obstacle = eligibility.IsBarred ? eligibility.State!.ExplainWithAmount() : null;
        if (obstacle is null && hold is not null)
            obstacle = isMasterSilent && witnesses is not null ? witnesses.FindTransit(hold) : MovingReason;

        var lack = obstacle ?? (replica.WasNeverUp ? "this replica hasn't copied its master since it started" : null);
        var isWaiting = lack is not (null or MovingReason) && IsWithoutSuccessor(known, master);
        eligibility.Await(isWaiting ? files.Cluster.Names.HostOf(master!) : null, lack);

        var nodeTimeout = files.Cluster.NodeTimeout;
        _delay = ElectionDelay.Next(_delay, master, mayStand: lack is null, replica.IsCurrent, nodeTimeout, Now);
        if (lack is null && _delay is null)
            await OrderIfOverdueAsync(replica, master, witnesses?.Testimony);
        return obstacle ?? (_delay is null ? null : "its master is still flagged as failed, and may be returning");
    }

    private async Task OrderIfOverdueAsync(ReplicaState replica, NodeRecord? master, Testimony? testimony)
    {
        var factor = int.Parse(files.DeclaredValue(ClusterSettings.ValidityFactor, "10"), CultureInfo.InvariantCulture);
        var isDue = OverdueElection.IsDue(master, Now - replica.ReadAt, factor * files.Cluster.NodeTimeout, testimony);
        if (!isDue || Now - _orderedAt < OverdueElection.Interval)
            return;
        _orderedAt = Now;
        _pod.Log.Write("elect", "nobody has heard the master since this replica did, but Redis would elect it no more");
        await server.SendAsync(PromotionCommand.For(NodeStep.Elect));
    }

    /// <summary>Whether most masters have given the master up, and no other replica stands for election.</summary>
    private bool IsWithoutSuccessor(NodeTable known, NodeRecord? master)
    {
        if (master is not { HasSlots: true } || !master.Flags.HasFlag(NodeFlags.Failed))
            return false;
        var hasCandidate = known.ShardPeers.Any(
            peer => peer.IsReplica && !peer.IsFailing && !peer.Flags.HasFlag(NodeFlags.NoFailover));
        return !hasCandidate && !ElectionDelay.Answers(master, Now);
    }

    private async Task MarkAsync(string? obstacle)
    {
        var isBarred = obstacle is not null;
        if (isBarred == _isMarked)
            return;

        // A command that fails may still have changed the settings.
        Reset();
        await server.SetAsync(isBarred ? ClusterSettings.Marked(ElectionMark.Title) : ClusterSettings.Unmarked(files));
        _isMarked = isBarred;
        _pod.Log.Write(isBarred ? "delay-election" : "allow-election", obstacle ?? "nothing keeps it from an election");
    }
}
