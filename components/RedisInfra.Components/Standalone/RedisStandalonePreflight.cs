using Pulumi;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the server's objects.</summary>
internal static class RedisStandalonePreflight
{
    public static void Declare(RedisStandaloneScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var preflight = new PreflightBuilder(scope, options);
        preflight.Needs.MonitoringNamespace = args.Monitoring?.Namespace;
        preflight.AddSelectors(Labels.Selector(scope.Name));
        preflight.AddImage("Image", args.Image);
        preflight.AddService("Service", args.Service, scope.Name);
        preflight.AddStorage("", args.Storage);
        preflight.Nfs.AddStorage("", args.Storage, [scope.Spec.Folder], args.EffectiveResources);
        preflight.AddGroup(new(GroupKind.SingleServers, scope.Name, Shards: 1, Copies: 1));

        // Each kind of workload uses its own folder on the volume.
        var workload = args.Workload == RedisStandaloneWorkload.StatefulSet ? Kinds.StatefulSet : Kinds.Deployment;
        if (args.Storage is not DataStorage.Ephemeral)
            preflight.Needs.Immutable.Add(ImmutableKeys.Workload, workload);
        if (args.Workload == RedisStandaloneWorkload.StatefulSet)
            preflight.AddStatefulSet(scope.Name, pods: 1);
        preflight.AddCertificate(args.Tls, scope.Spec.ServiceName);
        if (args.Storage is DataStorage.Nfs)
            preflight.AddNfsVolumes();
        BackupRules.AddNeeds(preflight, args.Backups);
        RestoreRules.AddNeeds(preflight, "", args.Restore);
        preflight.Declare();
    }
}
