using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// redisinfra:index:ClusterIdentityCheck: proves that the Kubernetes provider and the redisinfra provider use the same
/// cluster, however each was configured. It looks for the mark, a ConfigMap that the Kubernetes provider has created.
/// </summary>
internal sealed class ClusterIdentityCheckResource(ProviderEnvironment environment)
    : Resource<Components.ClusterIdentityCheck, ClusterIdentityCheckSpec>
{
    protected override async Task RunAsync(
        Change<SpecInputs<ClusterIdentityCheckSpec>> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var mark = new KubeObjectRef("v1", "ConfigMap", inputs.Kubernetes.Namespace, inputs.Spec.Mark);
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var existing = await client.GetAsync(mark, cancellationToken);
        if (existing?.Metadata().Uid is { } uid && uid == inputs.Spec.MarkUid)
            return;
        throw new DiagnosticException(KubernetesErrors.ProvidersDisagree.At(
            inputs.Spec.Subject,
            $"The Kubernetes provider has created {mark.DisplayName}, and the redisinfra provider doesn't find it."));
    }
}
