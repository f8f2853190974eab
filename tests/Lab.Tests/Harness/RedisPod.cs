using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;

namespace Lab.Tests.Harness;

/// <summary>One running redis pod in a namespace of its own, and a client.</summary>
public sealed class RedisPod : IAsyncLifetime
{
    public const string Name = "redis";

    public LabNamespace Namespace { get; } = new();

    public KubeClient Client { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;

        await Namespace.InitializeAsync();
        Client = await KubeClient.ConnectAsync(new KubeTarget(Lab.Kubeconfig, Lab.Context, Namespace.Name));
        var pod = await Client.ApplyAsync(Manifests.Pod(Name), null, default);
        await new ReadinessWaiter(Client).WaitAsync(pod, null, default);
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is null)
        {
            await Client.DisposeAsync();
            await Namespace.DisposeAsync();
        }
    }
}
