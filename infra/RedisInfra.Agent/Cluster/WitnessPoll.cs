using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Cluster;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Asks the masters of the other shards, at most once a second. It runs beside the supervisor's loop, which must not
/// wait for masters that may be dead.
/// </summary>
/// <param name="pod">The pod.</param>
/// <param name="peers">Reaches the masters.</param>
/// <param name="wake">Called when there are new answers.</param>
internal sealed class WitnessPoll(Pod pod, ClusterPeers peers, Action wake)
{
    /// <summary>The time for an agent, and then again for its server.</summary>
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(900);

    private Task _round = Task.CompletedTask;
    private long? _startedAt;
    private Witnesses? _answers;

    /// <summary>Begins a round of questions, unless one is running or has just begun.</summary>
    /// <inheritdoc cref="Witnesses.Choose" path="/param"/>
    public void Ask(NodeTable known, MoveHold? hold = null)
    {
        var isTooSoon = _startedAt is { } startedAt && pod.Time.GetElapsedTime(startedAt) < s_interval;
        if (isTooSoon || !_round.IsCompleted)
            return;
        _startedAt = pod.Time.GetTimestamp();
        _round = AskAsync(known, hold);
    }

    /// <summary>The answers of a round that has ended since the last call; null without one.</summary>
    public Witnesses? Take() => Interlocked.Exchange(ref _answers, null);

    private async Task AskAsync(NodeTable known, MoveHold? hold)
    {
        var askedAt = pod.Time.GetUtcNow();
        _answers = new(known, await peers.ReachAsync([.. Witnesses.Choose(known, hold)], s_answerTimeout), askedAt);
        wake();
    }
}
