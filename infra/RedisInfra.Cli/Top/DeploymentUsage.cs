using k8s.Models;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Top;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health;
using RedisInfra.Model.Top;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Top;

/// <summary>What <c>top</c> has learned about the shards of a deployment.</summary>
/// <param name="Failure">Why the shards couldn't be found; null if they were found.</param>
internal sealed record DeploymentUsage(string Name, IReadOnlyList<ShardUsage> Shards, string? Failure = null)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    public bool HasFailure => Failure is not null || Shards.Any(shard => shard.Failure is not null);

    /// <exception cref="DiagnosticException">RI4010: the deployment is in another Kubernetes cluster.</exception>
    public static async Task<DeploymentUsage> ReadAsync(
        DeployedComponent deployed, UsageReader reader, CancellationToken cancellationToken)
    {
        try
        {
            await using var deployment = await LiveDeployment.OpenAsync(deployed, cancellationToken);
            var masters = ShardMaster.AllIn(deployment.Declaration, await deployment.ObserveAsync(cancellationToken));
            var shards = await Concurrently.SelectAsync(
                masters, master => ReadShardAsync(deployment, master, reader, cancellationToken));
            return new(deployed.QualifiedName, shards);
        }
        catch (Exception failure) when (PodLocation.IsUnreadable(failure, cancellationToken))
        {
            return new(deployed.QualifiedName, [], failure.Message);
        }
    }

    private static async Task<ShardUsage> ReadShardAsync(
        LiveDeployment deployment, ShardMaster master, UsageReader reader, CancellationToken cancellationToken)
    {
        if (master.Pod is not { } pod)
            return new(master.Shard, Pod: null) { Failure = "no single master answers. `redisinfra status` says why" };
        try
        {
            await using var connections = await ConnectAsync(deployment, pod, cancellationToken);
            var server = connections.At(new Member(pod, 0, 0, pod, PodLayout.ServerPort));
            return await reader.ReadAsync(master, server, cancellationToken);
        }
        catch (Exception failure) when (MissingAnswers.GaveNoAnswer(failure, cancellationToken))
        {
            return new(master.Shard, pod) { Failure = failure.Message };
        }
    }

    /// <summary>
    /// Logs in as the administrator, as <c>connect</c> does. No narrower system user can be given HOTKEYS, because
    /// older servers refuse an ACL rule for a command that they don't know.
    /// </summary>
    private static async Task<ClusterConnections> ConnectAsync(
        LiveDeployment deployment, string pod, CancellationToken cancellationToken)
    {
        var model = await deployment.Client.GetAsync<V1Pod>(deployment.Namespace, pod, cancellationToken)
            ?? throw new IOException($"the pod {pod} no longer exists");
        var files = await PodAgent.FilesAsync(deployment.Client, model, cancellationToken);
        var access = new ClusterAccess
        {
            User = PodLayout.AdminUser,
            Password = files[PodLayout.Credential].TrimEnd('\n'),
            ConnectTimeout = s_timeout,
            CommandTimeout = s_timeout,
        };
        return new(new PodConnector(deployment.Client, deployment.Namespace).WithMountedTls(files), access);
    }
}
