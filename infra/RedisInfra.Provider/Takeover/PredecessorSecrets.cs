using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// Gives the <see cref="ApplicationSecrets"/> of a predecessor to its successor at the switch, and back in a rollback.
/// The predecessor then neither writes nor deletes them, and <see cref="AliasSecrets"/> keeps them up to date.
/// </summary>
internal sealed class PredecessorSecrets(
    IKubeClient client, KubernetesSettings successor, AliasRoutes routes, Predecessor predecessor)
{
    private KubernetesSettings Old => successor.For(predecessor);

    /// <summary>Whether the predecessor's Services stay when it is removed.</summary>
    public async Task<bool> KeepsServicesAsync(CancellationToken cancellationToken) =>
        (await ListAsync(cancellationToken)).Any(
            secret => secret["metadata"]?["annotations"]?[ApplicationSecrets.KeepsServices] is not null);

    /// <summary>The Secrets that belong to the successor's aliases.</summary>
    public async Task<IReadOnlyList<OldObject>> ReadBeforeSwitchAsync(CancellationToken cancellationToken) =>
    [
        .. from secret in await ListAsync(cancellationToken)
           let alias = AliasOf(secret)
           where routes.ServiceNames.Contains((predecessor.Namespace, alias))
           where secret.Name().StartsWith($"{alias}-", StringComparison.Ordinal)
           where ApplicationSecrets.IsRole(secret.Name()[(alias.Length + 1)..])
           select new OldObject(predecessor.Namespace, secret.Name(), WithoutState(secret)),
    ];

    public async Task HandOverAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        await Concurrently.ForEachAsync(record.Secrets, old =>
        {
            var labels = DeploymentLabels.Common(successor);
            labels[ApplicationSecrets.AliasLabel] = AliasOf(old.Manifest);
            var patch = MergePatch.Annotations(new JsonObject
            {
                [WrittenContent.Annotation] = null,
                [ApplicationSecrets.KeepsServices] = null,
            });
            patch["kind"] = Kinds.Secret;
            patch["metadata"]!["labels"] = labels;
            return PatchAsync(old.Name, DeploymentLabels.On(patch, successor), cancellationToken);
        });
        var isNextDoor = successor.Namespace == predecessor.Namespace;
        var name = isNextDoor ? successor.Deployment : $"{successor.Namespace}/{successor.Deployment}";
        await MarkReplacedAsync(name, cancellationToken);
    }

    public async Task GiveBackAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        foreach (var old in record.Secrets)
        {
            if (await client.GetAsync("v1", Kinds.Secret, old.Namespace, old.Name, cancellationToken) is { } found)
                await PatchAsync(old.Name, MergePatch.Between(WithoutState(found), old.Manifest), cancellationToken);
            else
                await client.ApplyAsync(old.Manifest, null, cancellationToken);
        }

        await MarkReplacedAsync(null, cancellationToken);
    }

    private static JsonObject WithoutState(JsonObject secret)
    {
        var metadata = new JsonObject();
        foreach (var field in (string[])["name", "namespace", "labels", "annotations"])
            metadata[field] = secret["metadata"]![field]?.DeepClone();
        return new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = Kinds.Secret,
            ["metadata"] = metadata,
            ["type"] = secret["type"]?.DeepClone(),
            ["data"] = secret["data"]?.DeepClone(),
        };
    }

    /// <summary>A predecessor may itself keep the Secrets of earlier deployments.</summary>
    private string AliasOf(JsonObject secret) =>
        (string?)secret["metadata"]?["labels"]?[ApplicationSecrets.AliasLabel] ?? predecessor.Name;

    private Task MarkReplacedAsync(string? name, CancellationToken cancellationToken) => PatchAsync(
        Old.AddressOf(Kinds.Secret, PodLayout.Access).Name,
        MergePatch.Annotations(new JsonObject { [SuccessorRules.ReplacedBy] = name }), cancellationToken);

    private async Task<IReadOnlyList<JsonObject>> ListAsync(CancellationToken cancellationToken)
    {
        var selector = new KubeSelector(DeploymentLabels.Selector(Old));
        return (await client.ListAsync("v1", Kinds.Secret, Old.Namespace, selector, cancellationToken)).Items;
    }

    private Task PatchAsync(string name, JsonObject patch, CancellationToken cancellationToken) =>
        client.PatchIfExistsAsync(Kinds.Secret, Old.Namespace, name, patch, null, cancellationToken);
}
