using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Opens the tunnels of one observation. It waits for an unreachable node only once, however many pods that node has,
/// and not at all if the node is known to be down.
/// </summary>
internal sealed class NodeAwareConnector(IMemberConnector tunnels, Observation observation, TimeProvider time)
    : IMemberConnector
{
    /// <summary>How often a tunnel is tried, because a busy machine can make one attempt time out.</summary>
    public const int Attempts = 2;

    private readonly Dictionary<string, ObservedPod> _pods = observation.Pods.ToDictionary(pod => pod.Name);

    /// <summary>For each node that has been tried: whether a tunnel to it has opened.</summary>
    private readonly ConcurrentDictionary<string, bool> _isReachable = new(
        observation.Nodes.Where(node => !node.IsReady).Select(node => KeyValuePair.Create(node.Name, false)));

    private readonly ConcurrentDictionary<string, FirstTunnels> _firstTunnels = new();

    public bool CanReachAnnounced => false;

    /// <summary>Whether the node is down, or all tunnels to it have failed on the way.</summary>
    public bool IsUnreachable(string? node) => node is not null && !_isReachable.GetValueOrDefault(node, true);

    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        if (_pods.GetValueOrDefault(member.Name)?.Node is not { } node)
            throw new IOException("its pod doesn't exist, or has no node yet");

        var first = _firstTunnels.GetOrAdd(node, _ => new FirstTunnels());
        await first.AwaitTurnAsync(cancellationToken);
        try
        {
            return await OpenAsync(member, node, cancellationToken);
        }
        finally
        {
            first.NoteEnd(hasReachedNode: _isReachable.GetValueOrDefault(node));
        }
    }

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        ValueTask.FromResult<string?>(null);

    private async Task<Stream> OpenAsync(Member member, string node, CancellationToken cancellationToken)
    {
        if (IsUnreachable(node))
            throw new IOException($"no tunnel to its node {node} has opened");

        for (var attempt = 1; attempt <= Attempts; attempt++)
        {
            using var limit = new AnswerLimit(ServerReader.Timeout, time, cancellationToken);
            try
            {
                var stream = await tunnels.ConnectAsync(member, limit.Token);
                _isReachable[node] = true;
                return stream;
            }
            catch (OperationCanceledException) when (limit.HasExpired)
            {
                // The next attempt follows.
            }
            catch (IOException exception) when (HasFailedBehindApiServer(exception) && _pods[member.Name].IsRunning)
            {
                _isReachable.TryAdd(node, false);
                throw;
            }
        }

        _isReachable.TryAdd(node, false);
        throw new IOException($"no tunnel has opened within {Amounts.Time(Attempts * ServerReader.Timeout)}");
    }

    private static bool HasFailedBehindApiServer(IOException exception) =>
        exception.InnerException is KubeException { Status: >= HttpStatusCode.InternalServerError };

    /// <summary>The tunnels that find out whether a node answers. All others wait for their result.</summary>
    private sealed class FirstTunnels
    {
        /// <summary>More than one, because a single pod may be broken.</summary>
        private const int Count = 3;

        private readonly TaskCompletionSource _result = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int _begun;
        private int _ended;

        public async Task AwaitTurnAsync(CancellationToken cancellationToken)
        {
            if (Interlocked.Increment(ref _begun) <= Count || _result.Task.IsCompleted)
                return;

            var limit = AnswerLimit.Current;
            limit?.CountRequests(queued: 1, sent: 0);
            await _result.Task.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            limit?.CountRequests(queued: -1, sent: 0);
            cancellationToken.ThrowIfCancellationRequested();
        }

        public void NoteEnd(bool hasReachedNode)
        {
            if (Interlocked.Increment(ref _ended) >= Count || hasReachedNode)
                _result.TrySetResult();
        }
    }
}
