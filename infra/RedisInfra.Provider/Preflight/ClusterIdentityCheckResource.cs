using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// redisinfra:index:ClusterIdentityCheck: proves that the Kubernetes provider and the redisinfra provider use the same
/// cluster, however each was configured. It looks for the mark, a ConfigMap that the Kubernetes provider has created. A
/// check without a mark only gives <see cref="IdentityGuard"/> a place in the order of deletions.
/// </summary>
internal sealed class ClusterIdentityCheckResource(ProviderEnvironment environment)
    : Resource<Components.ClusterIdentityCheck, ClusterIdentityCheckSpec>
{
    protected override async Task RunAsync(
        Change<Inputs<ClusterIdentityCheckSpec>> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (inputs.Spec.Mark is not { } name)
            return;
        var mark = new KubeObjectRef("v1", "ConfigMap", inputs.Kubernetes.Namespace, name, "");
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var existing = await objects.GetAsync(mark, cancellationToken);
        if (existing?.Metadata().Uid is { } uid && uid == inputs.Spec.MarkUid)
            return;
        throw new DiagnosticException(KubernetesErrors.ProvidersDisagree.At(
            inputs.Spec.Subject,
            $"The Kubernetes provider has created {mark.DisplayName}, and the redisinfra provider doesn't find it."));
    }

    /// <summary>
    /// Refuses to delete a protected deployment. The deployment's last ClusterIdentityCheck is deleted before all other
    /// resources, so its refusal keeps all of them.
    /// </summary>
    protected override async Task RemoveAsync(
        Urn urn, Inputs<ClusterIdentityCheckSpec> inputs, CancellationToken cancellationToken)
    {
        if (inputs.Kubernetes.Deployment is null)
            return;
        var mark = inputs.Kubernetes.AddressOf("ConfigMap", "mark");
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var existing = await objects.GetAsync(mark, cancellationToken);
        if (existing?.Metadata().Annotations.Find(ProtectedAnnotation.Key) is null)
            return;
        throw new DiagnosticException(KubernetesErrors.Protected.At(
            inputs.Spec.Subject,
            remedy: "If you do want to delete it, remove protect and run up first. If up can't get that far, run "
                + $"kubectl annotate configmap -n {mark.Namespace} {mark.Name} {ProtectedAnnotation.Key}- instead."));
    }
}
