using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Detects a lost Pulumi state: the deployment exists in Kubernetes although its Preflight is new. A failed or killed
/// update never looks like this, because all objects are created after the Preflight is in the state.
/// </summary>
internal static class LostState
{
    /// <summary>Lists the deployments that a new state may adopt: "namespace/name,namespace/name".</summary>
    private const string Variable = "REDISINFRA_ADOPT";

    /// <summary>Whether the state knows nothing of a deployment with this name in this namespace.</summary>
    public static bool IsPossible(KubernetesSettings? recorded, KubernetesSettings declared) =>
        declared.Deployment is not null
        && (recorded?.Namespace, recorded?.Deployment) != (declared.Namespace, declared.Deployment);

    /// <summary>Whether the user lets a new state adopt this deployment.</summary>
    public static bool IsAdopted(KubernetesSettings settings) =>
        ProviderEnvironment.VariableEntries(Variable).Contains($"{settings.Namespace}/{settings.Deployment}");

    /// <summary>The reason to refuse the deployment; null if it doesn't exist, or may be adopted.</summary>
    public static async Task<Diagnostic?> FindAsync(
        ProviderEnvironment environment, DeploymentNeeds needs, CancellationToken cancellationToken)
    {
        try
        {
            var client = await environment.OpenKubernetes(needs.Kubernetes!, cancellationToken);
            return await FindAsync(client, needs, cancellationToken);
        }
        catch (KubeException exception)
        {
            throw new UnreachableException(KubernetesErrors.RequestFailed.At(
                needs.Subject,
                $"RedisInfra couldn't check whether the deployment already exists: {exception.Message.TrimEnd('.')}.",
                remedy: "Nothing was changed. Correct the cause, and run up again."));
        }
    }

    private static async Task<Diagnostic?> FindAsync(
        IKubeClient client, DeploymentNeeds needs, CancellationToken cancellationToken)
    {
        var settings = needs.Kubernetes!;
        var copies = settings.AddressOf("Secret", GeneratedValues.Role);
        var mark = settings.AddressOf("ConfigMap", DeploymentMark.Role);
        var service = mark with { Kind = "Service", Name = needs.Service ?? settings.Deployment! };
        KubeObjectRef[] signs =
            [mark, settings.AddressOf("Secret", "auth"), settings.AddressOf("Secret", "access"), service];
        var found = new Dictionary<KubeObjectRef, JsonObject>();
        foreach (var address in signs.Append(copies))
        {
            var existing = await client.GetAsync(address, cancellationToken);
            if (existing is not null && DeploymentLabels.IsOf(existing, settings))
                found[address] = existing;
        }

        var id = $"{settings.Namespace}/{settings.Deployment}";
        var hasCopies = found.Remove(copies);
        if (found.Count == 0)
            return null;
        if (!IsAdopted(settings))
        {
            return StateErrors.NotInState.At(
                needs.Subject,
                "The deployment isn't in the state of this stack, but its objects exist in the cluster: "
                + $"{Amounts.List(found.Keys.Select(address => address.DisplayName))}.",
                remedy: "Nothing was changed. If only its Pulumi name or parent has changed, give it a Pulumi alias. "
                    + "Otherwise, use the stack and the backend that deployed it, or choose another name. "
                    + $"{SuccessorAdvice.For(settings.Deployment!, "another topology")}. If its state is lost, follow "
                    + $"docs/runbooks/lost-state.md: run up once with what was deployed last, and with {Variable}={id} "
                    + "and PULUMI_K8S_UPSERT_EXISTING_OBJECTS=true.");
        }

        // The mark is created before any password is generated, so if only the mark exists, no password is
        // lost.
        if (!hasCopies && found.Keys.Any(address => address != mark))
        {
            return StateErrors.CannotAdopt.At(
                needs.Subject,
                $"The deployment can't be adopted, because {copies.DisplayName} with its passwords is missing.",
                remedy: "Nothing was changed. Restore that Secret or the state from a backup, or see "
                    + "docs/runbooks/lost-state.md#where-the-passwords-come-from.");
        }

        var sets = needs.Sizes.IsEmpty ? [] : await client.ListAsync<V1StatefulSet>(needs.OwnPods, cancellationToken);
        string[] differences =
        [
            .. OtherArguments(needs, found.GetValueOrDefault(mark)),
            .. OtherSizes(needs, sets, isComplete: found.ContainsKey(service)),
        ];
        return differences.Length == 0 ? null : StateErrors.CannotAdopt.At(
            needs.Subject,
            $"The deployment can only be adopted as it is deployed: {Amounts.Clauses(differences, Excerpt.MaxRows)}.",
            remedy: "Nothing was changed. Declare what is deployed, adopt it, and change it in a later up.");
    }

    private static IEnumerable<string> OtherArguments(DeploymentNeeds needs, JsonObject? mark)
    {
        var annotation = mark?.Metadata().Annotations.Find(ImmutableAnnotation.Key);
        foreach (var (argument, deployed) in ImmutableAnnotation.Parse(annotation).OrderBy(entry => entry.Key))
        {
            var declared = needs.Immutable.GetValueOrDefault(argument, deployed);
            if (declared != deployed)
                yield return $"{argument} is {deployed} and is declared as {declared}";
        }
    }

    /// <summary>
    /// Describes the StatefulSets whose size differs from the declaration. Without the old declaration, no drain would
    /// move the keys of members that are removed. A StatefulSet may only be missing if the first update stopped before
    /// it created the Service.
    /// </summary>
    private static IEnumerable<string> OtherSizes(
        DeploymentNeeds needs, IEnumerable<V1StatefulSet> sets, bool isComplete)
    {
        var deployedSizes = sets.ToDictionary(set => set.Name(), set => set.Spec?.Replicas);
        foreach (var name in deployedSizes.Keys.Union(isComplete ? needs.Sizes.Keys : []).Order())
        {
            var deployed = deployedSizes.GetValueOrDefault(name);
            int? declared = needs.Sizes.TryGetValue(name, out var size) ? size : null;
            if (deployed == declared)
                continue;

            var reality = deployed is null ? "doesn't exist" : $"has the size {deployed}";
            var declaration = declared is null ? "isn't declared" : $"is declared with {declared}";
            yield return $"StatefulSet {name} {reality} and {declaration}";
        }
    }
}
