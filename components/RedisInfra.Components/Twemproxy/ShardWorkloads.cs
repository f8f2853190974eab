using Pulumi;
using Pulumi.Kubernetes.Apps.V1;

namespace RedisInfra.Components;

/// <summary>Declares the shards of a ring without replicas.</summary>
internal static class ShardWorkloads
{
    public static ServerSet Create(TwemproxyScope scope, RingLayout ring, VersionedConfig config)
    {
        var (args, data) = (scope.Args, scope.DataOf(ring));
        var pod = new AgentPod(scope, args, args.Agent, scope.ArgsOf(ring).Resources)
        {
            Guard = new(ring.WorkloadName),
        };
        var spec = pod.Spec(
            TwemproxyDefaults.ShardGraceSeconds, scope.PlacementOf(Selector(scope, ring)), config, args,
            (data.Storage, data.Mount, data.Folder));
        if (data.PodVolume is { } volume)
            spec.Volumes.Add(volume);
        spec.Volumes.Add(
            (scope.Credentials with { Settings = TwemproxyUsers.SettingsOf(ring) }).OfServers(SystemUser.Admin));
        var labels = Labels.Create(scope.Name, Labels.NodeComponent, pool: ring.Spec.Name);
        return new ServerSet(
            scope, ring.Spec.Name, ring.WorkloadName, labels, Selector(scope, ring), scope.Layout.ShardsName,
            [.. ring.Shards.Select(shard => shard.Pod)],
            PodBuilder.Template(args.Pod, labels, config.Annotations(), spec))
        { Guard = pod.Guard, Volumes = [data], Persists = !ring.Spec.Persistence.IsNone };
    }

    /// <param name="scope">The component's scope.</param>
    /// <param name="ring">The ring.</param>
    /// <param name="set">The StatefulSet of its shards.</param>
    /// <param name="drain">The resource that moves the keys off removed shards.</param>
    /// <param name="dependsOn">Resources that must exist first.</param>
    public static StatefulSet Declare(
        TwemproxyScope scope, RingLayout ring, ServerSet set, Drain drain, params IEnumerable<Resource> dependsOn)
    {
        // The keys of an unavailable shard can't be reached, so only one may be unavailable.
        Workloads.Budget(
            scope, $"{ring.Spec.Name}-budget", ring.WorkloadName,
            Labels.Create(scope.Name, "budget", pool: ring.Spec.Name), set.Selector);
        return set.Declare(drain, dependsOn);
    }

    /// <summary>Declares the NFS volumes of the shards, if they have any.</summary>
    public static IReadOnlyList<Resource> Exports(TwemproxyScope scope, RingLayout ring, ServerSet set) =>
        scope.DataOf(ring).Exports(
            scope, Labels.Create(scope.Name, "volume", pool: ring.Spec.Name), ring.WorkloadName, set.Pods);

    private static Dictionary<string, string> Selector(TwemproxyScope scope, RingLayout ring) =>
        Labels.Selector(scope.Name, pool: ring.Spec.Name);
}
