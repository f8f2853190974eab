using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Backups;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Deployed;

/// <summary>The Job with which the command restores a deployment, or one of its pools, in a stack's state.</summary>
internal sealed record DeployedRestore(RestoreSpec Spec, StateResource Resource)
{
    /// <summary>The name of the deployment, or "name-pool".</summary>
    public string Name => RestoreSecret.OwnerOf(Spec.Name);

    /// <summary>Reads the lock of restores; null for other resources.</summary>
    public static DeployedRestore? From(StateResource resource) =>
        resource.Type == "redisinfra:index:DataImportCheck" && $"{resource.Inputs["kind"]}" == RestoreSpec.LockKind
            ? new(SpecJson.Read<RestoreSpec>(resource.Inputs[SpecJson.InputName]), resource)
            : null;

    public RestoreInputs InputsFor(KubernetesSettings kubernetes) =>
        new(Spec, kubernetes, new BackupJob(kubernetes.Namespace, Spec.Name, Resource.Inputs["job"]!));
}
