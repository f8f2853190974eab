using k8s.Models;
using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Deploy;

/// <summary>A destroy gives up all keys anyway, so it only mentions the flushes that could still be undone.</summary>
internal static class DestroyedFlushes
{
    /// <summary>A sentence for each deployment that is known to keep a flush.</summary>
    public static async Task<IEnumerable<string>> DescribeAsync(
        IEnumerable<DeployedComponent> deployments, CancellationToken cancellationToken)
    {
        var environment = ProviderEnvironment.System(CancellationToken.None);
        var withRedis = deployments.Where(deployment => deployment.Location is not null && deployment.Restores.Any());
        var sentences = await Concurrently.SelectAsync(withRedis, deployment => environment.AskAsync(
            deployment.Location!.Settings, Timeouts.Preview,
            (client, deadline) => DescribeAsync(environment, client, deployment, deadline), cancellationToken));
        return sentences.OfType<string>();
    }

    private static async Task<string?> DescribeAsync(
        ProviderEnvironment environment, IKubeClient client, DeployedComponent deployment,
        CancellationToken cancellationToken)
    {
        List<V1Pod> pods = [];
        foreach (var restore in deployment.Restores)
            pods.AddRange(await client.ListAsync<V1Pod>(restore.Spec.Pods, cancellationToken));
        var members = await environment.ReadFlushesAsync(client, pods, cancellationToken);
        if (KeptFlushes.LostWith([.. pods.Select(pod => pod.Name())], members) is not [.., var last])
            return null;
        return $"In {deployment.QualifiedName}, {last.Best.Flush.Describe()}. If that was an accident, undo it before "
            + "the destroy: redisinfra restore NAME --before-flush";
    }
}
