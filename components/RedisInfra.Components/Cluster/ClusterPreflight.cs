using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of a Redis Cluster's objects.</summary>
internal static class ClusterPreflight
{
    public static Resource Of(ClusterScope scope, ComponentResourceOptions? options)
    {
        var (spec, args) = (scope.Spec, scope.Args);
        var needs = PreflightParts.Of(
            scope, RedisClusterValidation.Where(spec.Name), args, args.Service,
            options);
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightParts.Image("Image", args.Image));
        PreflightParts.AddAgent(needs, args.Agent);
        PreflightParts.AddStorage(needs, "", spec.Storage);
        foreach (var set in scope.Layout.Workloads)
            PreflightParts.AddSize(needs, set.Name, set.Replicas);
        var workload = scope.Layout.Workloads[0];
        PreflightParts.AddPlaces(needs, "members", workload.Replicas, scope.PlacementOf(workload.Shard));
        needs.Rules.Add(PreflightParts.Awaited("apps", "statefulsets"));
        needs.Rules.Add(PreflightParts.Made("policy", "poddisruptionbudgets"));
        if (args.Monitoring is not null)
            needs.Rules.Add(PreflightParts.Made("apps", "deployments"));
        PreflightParts.AddCertificate(
            needs, scope, args.Tls, args.ClusterDomain, scope.Layout.ServiceName,
            $"{scope.Layout.Members[0].Pod}.{scope.Layout.HeadlessName}");
        if (spec.Storage is RedisStorage.Nfs)
            PreflightParts.AddVolumes(needs);
        if (args.External is { FirstNodePort: { } first })
        {
            foreach (var member in scope.Layout.Members)
            {
                PreflightParts.AddNodePort(
                    needs, "External.FirstNodePort",
                    ServerPorts.With(args.Tls).Of(ClusterExternal.NodePortOf(spec, first, member)), member.Pod);
            }
        }

        BackupRules.AddNeeds(needs, args.Backups);
        RestoreRules.AddNeeds(needs, "", args.Restore);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs);
    }
}
