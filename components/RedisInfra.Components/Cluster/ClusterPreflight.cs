using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of a Redis Cluster's objects.</summary>
internal static class ClusterPreflight
{
    public static Resource Create(ClusterScope scope, ComponentResourceOptions? options)
    {
        var (spec, args) = (scope.Spec, scope.Args);
        var needs = PreflightBuilder.Create(
            scope, RedisClusterValidation.Where(spec.Name), args, args.Service,
            options);
        PreflightBuilder.AddSelectors(needs, Labels.Selector(scope.Name));
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightBuilder.Image("Image", args.Image));
        PreflightBuilder.AddStorage(needs, "", spec.Storage);
        foreach (var set in scope.Layout.Workloads)
            PreflightBuilder.AddSize(needs, set.Name, set.Replicas);
        var workload = scope.Layout.Workloads[0];
        PreflightBuilder.AddPlaces(needs, "members", workload.Replicas, scope.PlacementOf(workload.Shard));
        needs.Rules.Add(PreflightBuilder.Awaited("apps", "statefulsets"));
        needs.Rules.Add(PreflightBuilder.Made("policy", "poddisruptionbudgets"));
        if (args.Monitoring is not null)
            needs.Rules.Add(PreflightBuilder.Made("apps", "deployments"));
        PreflightBuilder.AddCertificate(
            needs, scope, args.Tls, args.ClusterDomain, scope.Layout.ServiceName,
            $"{scope.Layout.Members[0].Pod}.{scope.Layout.HeadlessName}");
        if (spec.Storage is RedisStorage.Nfs)
            PreflightBuilder.AddVolumes(needs);
        if (args.External is { FirstNodePort: { } first })
        {
            foreach (var member in scope.Layout.Members)
            {
                PreflightBuilder.AddNodePort(
                    needs, "External.FirstNodePort",
                    ServerPorts.With(args.Tls).ForService(ClusterExternal.NodePortOf(spec, first, member)), member.Pod);
            }
        }

        BackupRules.AddNeeds(needs, args.Backups);
        RestoreRules.AddNeeds(needs, "", args.Restore);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs, options);
    }
}
