using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests;

/// <summary>A namespace with claims and pods. Nobody can reach the pods, unless a test says what they answer.</summary>
internal sealed class FakePods(params string[] claims) : IKubernetesPods
{
    public List<string> Deleted { get; } = [];

    public List<string> Workloads { get; } = [];

    public Dictionary<string, string> Ips { get; } = [];

    public Dictionary<string, Dictionary<string, string>> Secrets { get; } = [];

    public List<PodState> Running { get; } = [];

    /// <summary>The pods that are absent because of their nodes, whatever the selector is.</summary>
    public IReadOnlyList<AbsentPod> Absent { get; set; } = [];

    /// <summary>A pod of a StatefulSet on node-b, which isn't ready.</summary>
    public static AbsentPod OnDeadNode(string pod) =>
        new(pod, "node-b", Absence.NodeNotReady) { StatefulSet = pod[..pod.LastIndexOf('-')] };

    public Task<IReadOnlyList<AbsentPod>> AbsentAsync(string selector, CancellationToken cancellationToken) =>
        Task.FromResult(Absent);

    /// <summary>The reply of the agent in a pod.</summary>
    public Func<string, AgentCall, AgentReply>? Agent { get; set; }

    /// <summary>The reply of an agent whose server gives this answer to INFO, and saves no snapshots.</summary>
    public static AgentReply Reporting(string info) => AgentReply.Done with { Server = new(info, "", false, 0) };

    public async Task<AgentReply> CallAsync(PodAgent agent, AgentCall call, CancellationToken cancellationToken)
    {
        await CallMeter.CountAsync();
        return Agent?.Invoke(agent.Pod, call) ?? throw new IOException($"pod {agent.Pod} isn't there");
    }

    public Task<Stream> TunnelAsync(string pod, int port, CancellationToken cancellationToken) =>
        throw new IOException($"pod {pod} isn't there");

    public Task<IReadOnlyDictionary<string, string>> PodIpsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<string, string>>(Ips);

    public async Task<IReadOnlyList<PodState>> PodsAsync(string selector, CancellationToken cancellationToken)
    {
        await CallMeter.CountAsync(isList: true);
        return [.. Running];
    }

    public Task<IReadOnlyDictionary<string, string>> SecretAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<string, string>>(Secrets.GetValueOrDefault(name, []));

    public Task RefreshAsync(string pod, string mark, CancellationToken cancellationToken) => CallMeter.CountAsync();

    public Task<IReadOnlyList<string>> WorkloadsAsync(string selector, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<string>>(Workloads);

    public Task<IReadOnlyList<string>> ListPvcsAsync(string selector, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<string>>(claims);

    public Task DeletePvcAsync(string name, CancellationToken cancellationToken)
    {
        Deleted.Add(name);
        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
