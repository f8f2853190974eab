using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Identity;

/// <summary>
/// redisinfra:index:SameCluster: with a mark, it proves that the Kubernetes provider and this one use the same cluster,
/// however each was configured. Without one, it only gives <see cref="IdentityGuard"/> a place in the order of deletes.
/// </summary>
internal sealed class SameClusterResource(ProviderEnvironment environment)
    : Resource<Components.SameCluster, SameClusterInputs>
{
    protected override async Task RunAsync(Change<SameClusterInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (inputs.Mark is not { } name)
            return;
        var mark = new ObjectText("v1", "ConfigMap", inputs.Kubernetes.Namespace, name, "");
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var found = await objects.GetAsync(mark, cancellationToken);
        if ((string?)found?["metadata"]?["uid"] is { } uid && uid == inputs.MarkUid)
            return;
        throw new DiagnosticException(new Diagnostic(
            "RI4012", inputs.Subject, $"the Kubernetes provider has created {mark.Words}",
            "the cluster of the redisinfra provider doesn't have that object, so they may use different clusters",
            "Set Access to the kubeconfig and the context of the Kubernetes provider. If they are the same already, "
            + "the ConfigMap was deleted: run up with --refresh"));
    }
}
