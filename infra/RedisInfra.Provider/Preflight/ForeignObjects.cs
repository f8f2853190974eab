using k8s;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>Reads the objects of a namespace that may have <see cref="LabelConflicts"/> with a deployment.</summary>
internal static class ForeignObjects
{
    /// <summary>The reasons to refuse the deployment.</summary>
    /// <param name="old">The inputs in the state; null for a new deployment.</param>
    /// <exception cref="KubeException">Pods or Services can't be listed.</exception>
    public static async Task<IReadOnlyList<Diagnostic>> FindAsync(
        ProviderEnvironment environment, DeploymentNeeds? old, DeploymentNeeds declared,
        CancellationToken cancellationToken)
    {
        if (declared is not { Kubernetes: { Namespace.Length: > 0 } settings, Selectors.IsEmpty: false })
            return [];

        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var found = new List<LabelledObject>();
        // If the namespace and the labels haven't changed, only pods that have appeared since the last update can cause
        // a new conflict, so other objects aren't listed.
        if (old?.Kubernetes?.Namespace != settings.Namespace || !declared.HasSameLabelsAs(old!))
        {
            // A deployment only needs access to the kinds that it has itself. The pods are checked in any case.
            var sets = await client.ListIfAllowedAsync<V1StatefulSet>(null, cancellationToken) ?? [];
            found.AddRange(sets.Select(set => FromWorkload(set, set.Spec?.Selector, set.Spec?.Template)));
            var deployments = await client.ListIfAllowedAsync<V1Deployment>(null, cancellationToken) ?? [];
            found.AddRange(deployments.Select(item => FromWorkload(item, item.Spec?.Selector, item.Spec?.Template)));
            var services = await client.ListAsync<V1Service>(null, cancellationToken);
            found.AddRange(services.Select(FromService));
            var policies = await client.ListIfAllowedAsync<V1NetworkPolicy>(null, cancellationToken) ?? [];
            found.AddRange(policies.Select(policy => FromPolicy(policy, policy.Spec?.PodSelector)));
            var budgets = await client.ListIfAllowedAsync<V1PodDisruptionBudget>(null, cancellationToken) ?? [];
            found.AddRange(budgets.Select(budget => FromPolicy(budget, budget.Spec?.Selector)));
        }

        var pods = await client.ListAsync<V1Pod>(declared.Pods, cancellationToken);
        found.AddRange(pods.Select(pod => From(pod) with { PodLabels = pod.Labels().OrEmpty() }));
        var conflicts = new LabelConflicts([.. declared.Selectors], declared.PodLabels);
        return [.. conflicts.Find(declared.Subject, found)];
    }

    private static LabelledObject From(IKubernetesObject<V1ObjectMeta> item) =>
        new(item.Kind, item.Name(), item.Labels().OrEmpty());

    private static LabelledObject FromService(V1Service service) =>
        From(service) with { Selector = [.. SelectorTerms.FromLabels(service.Spec?.Selector)] };

    private static LabelledObject FromPolicy(IKubernetesObject<V1ObjectMeta> policy, V1LabelSelector? selector) =>
        From(policy) with { Selector = [.. SelectorTerms.From(selector)] };

    private static LabelledObject FromWorkload(
        IKubernetesObject<V1ObjectMeta> workload, V1LabelSelector? selector, V1PodTemplateSpec? template) =>
        From(workload) with
        {
            PodLabels = (template?.Metadata?.Labels).OrEmpty(),
            Selector = [.. SelectorTerms.From(selector)],
        };
}
