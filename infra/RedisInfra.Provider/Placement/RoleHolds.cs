using System.Collections.Concurrent;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Placement;

/// <summary>
/// Keeps the agents of a Redis Cluster from spreading its masters, from the first change of one of its resources until
/// the update has ended. No step waits for a hold, because each step also copes with a failover.
/// </summary>
internal sealed class RoleHolds(ProviderEnvironment environment)
{
    /// <summary>Agents refuse calls for up to two minutes while the kubelet gives them a new password.</summary>
    private const int HoldSeconds = 180;

    /// <summary>One hold stops all agents. A pod loses its hold when it restarts, so a few pods get one.</summary>
    private const int HoldingPods = 3;

    private static readonly TimeSpan s_renewalInterval = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<(KubeTarget Target, string Deployment), bool> _held = [];

    /// <param name="inputs">The inputs of a resource that is about to be created or updated.</param>
    public void Begin(PropertyBag inputs)
    {
        if (environment.BackgroundTasks is not { } tasks)
            return;
        if (KubernetesSettings.In(inputs) is not { Deployment: { } deployment } settings)
            return;
        if (_held.TryAdd((settings.Target, deployment), true))
            tasks.Add(RenewAsync(settings, environment.EngineGone));
    }

    private async Task RenewAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(s_renewalInterval, environment.Time);
        do
        {
            await environment.TryAsync(
                Timeouts.Read, deadline => HoldAsync(settings, deadline), cancellationToken);
        }
        while (await timer.WaitForNextTickAsync(cancellationToken));
    }

    private async Task HoldAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        // Only agents that have the table spread masters. This update may still create it.
        var secret = await client.GetAsync(MemberPlaces.SecretOf(settings), cancellationToken);
        if (secret.SecretText(PodLayout.Zones) is null)
            return;

        var members = await client.ListAsync<V1Pod>(DeploymentLabels.CommonSelector(settings), cancellationToken);
        await Task.WhenAll(members.Where(pod => pod.IsServerReady()).Take(HoldingPods)
            .Select(pod => client.AskAgentAsync(pod, new AgentCall.HoldRoles(HoldSeconds), cancellationToken)));
    }
}
