using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the server's objects.</summary>
internal static class RedisStandalonePreflight
{
    public static Resource Create(RedisStandaloneScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var needs = PreflightBuilder.Create(
            scope, RedisStandaloneValidation.Where(scope.Name), args, args.Service,
            options);
        PreflightBuilder.AddSelectors(needs, Labels.Selector(scope.Name));
        needs.Images.Add(PreflightBuilder.Image("Image", args.Image));
        PreflightBuilder.AddStorage(needs, "", scope.Spec.Storage);
        // Each kind of workload uses its own folder on the volume.
        if (scope.Spec.Storage is not RedisStorage.Ephemeral)
            needs.Immutable.Add("Workload", scope.Spec.Workload.ToString());
        needs.Rules.Add(PreflightBuilder.Awaited(
            "apps", scope.Spec.Workload == RedisStandaloneWorkload.Deployment ? "deployments" : "statefulsets"));
        if (scope.Spec.Workload == RedisStandaloneWorkload.StatefulSet)
            PreflightBuilder.AddSize(needs, scope.Name, 1);
        if (args.Monitoring is not null)
            needs.Rules.Add(PreflightBuilder.Made("apps", "deployments"));
        PreflightBuilder.AddCertificate(needs, scope, args.Tls, args.ClusterDomain, scope.Spec.ServiceName);
        if (scope.Spec.Storage is RedisStorage.Claims)
            needs.Rules.Add(PreflightBuilder.Awaited("", "persistentvolumeclaims"));
        if (scope.Spec.Storage is RedisStorage.Nfs)
            PreflightBuilder.AddVolumes(needs);
        BackupRules.AddNeeds(needs, args.Backups);
        RestoreRules.AddNeeds(needs, "", args.Restore);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs, options);
    }
}
