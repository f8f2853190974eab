using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>The <see cref="ApplicationSecrets"/> that a deployment has got from its predecessors.</summary>
internal sealed class AliasSecrets(IKubeClient client, KubernetesSettings kubernetes)
{
    public async Task<List<KeptSecret>> ListAsync(
        IEnumerable<(string Namespace, string Name)> aliases, CancellationToken cancellationToken)
    {
        List<KeptSecret> kept = [];
        foreach (var (ns, alias) in aliases)
        {
            var labels = $"{DeploymentLabels.Selector(kubernetes)},{ApplicationSecrets.AliasLabel}={alias}";
            try
            {
                var found = await client.ListAsync("v1", Kinds.Secret, ns, new KubeSelector(labels), cancellationToken);
                foreach (var secret in found.Items)
                    kept.Add(new KeptSecret(secret, Role: secret.Name()[(alias.Length + 1)..]));
            }
            catch (KubeException refusal) when (refusal.IsForbidden && ns != kubernetes.Namespace)
            {
                // An alias in another namespace only needs this permission if a takeover has been there.
            }
        }

        return kept;
    }

    /// <param name="own">The values of the deployment's own Secrets, by "ROLE/KEY".</param>
    public async Task UpdateAsync(
        KeptSecret secret, IReadOnlyDictionary<string, string> own, CancellationToken cancellationToken)
    {
        if (!secret.IsOutdated(own))
            return;
        var patch = new JsonObject { ["data"] = MergePatch.Between(secret.Data, secret.WantedData(own)) };
        await client.PatchIfExistsAsync(Kinds.Secret, secret.Namespace, secret.Name, patch, null, cancellationToken);
    }

    public async Task DeleteAsync(
        IEnumerable<(string Namespace, string Name)> aliases, CancellationToken cancellationToken)
    {
        foreach (var secret in await ListAsync(aliases, cancellationToken))
        {
            var same = new DeleteOptions { Uid = secret.Found.Uid() };
            await client.DeleteAsync("v1", Kinds.Secret, secret.Namespace, secret.Name, same, cancellationToken);
        }
    }
}

/// <summary>A Secret of a predecessor.</summary>
/// <param name="Role">The rest of its name after the alias.</param>
internal sealed record KeptSecret(JsonObject Found, string Role)
{
    public string Namespace => Found.Namespace()!;

    public string Name => Found.Name();

    public JsonObject Data => Found["data"] as JsonObject ?? [];

    /// <summary>The data of the deployment's own Secret with this role; empty if it has none.</summary>
    public JsonObject WantedData(IReadOnlyDictionary<string, string> own) => ObjectFacts.SecretData(
        from entry in own
        let path = entry.Key.Split('/')
        where path[0] == Role
        select KeyValuePair.Create(path[1], entry.Value));

    public bool IsOutdated(IReadOnlyDictionary<string, string> own) =>
        WantedData(own) is { Count: > 0 } wanted && !JsonNode.DeepEquals(wanted, Data);

    /// <summary>Hides the values.</summary>
    public override string ToString() => $"{Namespace}/{Name}";
}
