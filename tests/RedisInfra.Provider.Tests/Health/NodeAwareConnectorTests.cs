using System.Net;
using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Health;

namespace RedisInfra.Provider.Tests.Health;

/// <summary>The time that status needs for a dead node doesn't grow with the number of its pods.</summary>
public sealed class NodeAwareConnectorTests
{
    private const string DeadNode = "node-1";
    private static readonly string[] s_pods = ["cache-0", "cache-1", "cache-2"];

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public async Task Connect_AllPodsOfADeadNode_TriesAtMostOneTunnel(bool isReportedAsReady, int attempts)
    {
        var tunnels = new FailingTunnels();
        var observation = new Observation(TimeProvider.System.GetUtcNow())
        {
            Pods = [.. s_pods.Select(RunningPod)],
            Nodes = [new ObservedNode(DeadNode, isReportedAsReady)],
        };
        var connector = new NodeAwareConnector(tunnels, observation, TimeProvider.System);

        foreach (var pod in s_pods)
        {
            var member = new Member(pod, 0, 0, pod, 6379);
            await Assert.ThrowsAsync<IOException>(
                () => connector.ConnectAsync(member, CancellationToken.None).AsTask());
        }

        Assert.Equal(attempts, tunnels.Attempts);
        Assert.True(connector.IsUnreachable(DeadNode));
    }

    [Fact]
    public async Task Connect_ManyPodsOfADeadNodeAtOnce_OnlyTriesTheFirstFew()
    {
        var timeout = new TaskCompletionSource();
        var tunnels = new FailingTunnels { Delay = timeout.Task };
        var pods = Enumerable.Range(0, 36).Select(number => RunningPod($"cache-{number}"));
        var observation = new Observation(TimeProvider.System.GetUtcNow()) { Pods = [.. pods] };
        var connector = new NodeAwareConnector(tunnels, observation, TimeProvider.System);

        var attempts = Task.WhenAll(observation.Pods.Select(
            pod => connector.ConnectAsync(new Member(pod.Name, 0, 0, pod.Name, 6379), default).AsTask()));
        timeout.SetResult();

        await Assert.ThrowsAsync<IOException>(() => attempts);
        Assert.Equal(3, tunnels.Attempts);
    }

    private static ObservedPod RunningPod(string name) =>
        new(name, name, new Dictionary<string, string>()) { Node = DeadNode, IsRunning = true };

    /// <summary>The API server answers, but can't reach the kubelet.</summary>
    private sealed class FailingTunnels : IMemberConnector
    {
        public int Attempts { get; private set; }

        public Task Delay { get; init; } = Task.CompletedTask;

        public bool CanReachAnnounced => false;

        public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
        {
            Attempts++;
            await Delay;
            var cause = new KubeException(HttpStatusCode.InternalServerError, "InternalError", "error dialing backend");
            throw new IOException(cause.Message, cause);
        }

        public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
            ValueTask.FromResult<string?>(null);
    }
}
