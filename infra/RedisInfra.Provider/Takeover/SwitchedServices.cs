using System.Net;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>The Services that a takeover has taken from the source, while `takeover` is declared.</summary>
/// <param name="isTls">Whether their clients use TLS.</param>
internal sealed class SwitchedServices(IKubeClient client, AliasServices aliases, bool isTls)
{
    /// <summary>A label that no pod has.</summary>
    private const string NoPod = "redisinfra.io/rolling-back";

    /// <summary>The fields of a spec that the switch changes.</summary>
    private static readonly string[] s_switchedFields =
        ["type", "externalName", "selector", "ports", "publishNotReadyAddresses"];

    private static readonly string[] s_metadataFields = ["name", "namespace", "labels", "annotations"];

    public async Task<IReadOnlyList<OldObject>> ReadBeforeSwitchAsync(CancellationToken cancellationToken)
    {
        var foreign = (await aliases.ReadAsync(isTls, cancellationToken)).Where(alias => alias.IsForeign);
        return [.. foreign.Select(alias => new OldObject(alias.Namespace, alias.Name, WithoutState(alias.Found!)))];
    }

    public async Task<IReadOnlyList<ServiceDrift>> FindDriftAsync(
        TakeoverRecord record, CancellationToken cancellationToken)
    {
        var changed = (await ReadAsync(record, cancellationToken)).Where(alias => alias.IsForeign || !alias.IsUpToDate);
        return await Concurrently.SelectAsync(changed, async alias => new ServiceDrift(
            $"{alias}", await aliases.FindDiversionAsync(alias, oldRoutes: null, cancellationToken), alias.Version));
    }

    public async Task RouteToTargetAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        foreach (var alias in (await ReadAsync(record, cancellationToken)).Where(alias => alias.Service is null))
            await CreateAsync(record.Services.First(alias.Is), cancellationToken);
        foreach (var alias in await ReadAsync(record, cancellationToken))
            await aliases.ApplyAsync(alias, isDryRun: false, cancellationToken);
    }

    /// <summary>A Service that leads to running old servers stays, because only consent may switch it away.</summary>
    public async Task RouteNowhereAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var patch = new JsonObject { ["spec"] = new JsonObject { ["selector"] = new JsonObject { [NoPod] = "true" } } };
        foreach (var alias in (await ReadAsync(record, cancellationToken)).Where(alias => alias.Service is not null))
        {
            if (await aliases.FindDiversionAsync(alias, oldRoutes: null, cancellationToken) is not null)
                continue;

            // An alias in another namespace is a DNS name, which would ignore the selector.
            var isDnsName = alias.Service!.ExternalName is not null;
            patch["spec"]!["externalName"] = isDnsName ? "rolling-back.invalid" : null;
            await client.PatchAsync("v1", Kinds.Service, alias.Namespace, alias.Name, patch, null, cancellationToken);
        }
    }

    public async Task RouteToSourceAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        foreach (var old in record.Services)
        {
            if (await client.GetAsync("v1", Kinds.Service, old.Namespace, old.Name, cancellationToken) is not { } found)
            {
                await CreateAsync(old, cancellationToken);
                continue;
            }

            var patch = MergePatch.Between(SwitchedPartOf(found), SwitchedPartOf(old.Manifest));
            await client.PatchAsync("v1", Kinds.Service, old.Namespace, old.Name, patch, null, cancellationToken);
        }
    }

    private static JsonObject WithoutState(JsonObject service)
    {
        var manifest = Pick(service, ["apiVersion", "kind", "spec"]);
        manifest["metadata"] = Pick(service["metadata"]!, s_metadataFields);
        return manifest;
    }

    private static JsonObject SwitchedPartOf(JsonObject service) => new()
    {
        ["metadata"] = Pick(service["metadata"]!, s_metadataFields),
        ["spec"] = Pick(service["spec"]!, s_switchedFields),
    };

    private static JsonObject Pick(JsonNode map, string[] keys) =>
        new(keys.Where(key => map[key] is not null).Select(key => KeyValuePair.Create(key, map[key]?.DeepClone())));

    /// <summary>The recorded Services that are still aliases, unless a later takeover has switched them.</summary>
    private async Task<List<Alias>> ReadAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var declared = await aliases.ReadAsync(isTls, record.PoolPorts, cancellationToken);
        return [.. declared.Where(alias => record.Services.Any(alias.Is) && !IsOfSuccessor(alias))];

        static bool IsOfSuccessor(Alias alias) =>
            alias.IsForeign && alias.Service!.Labels.ContainsKey(DeploymentLabels.Name);
    }

    /// <summary>Clients may have cached the IP, so the Service gets it back unless that IP is taken.</summary>
    private async Task CreateAsync(OldObject old, CancellationToken cancellationToken)
    {
        try
        {
            await client.ApplyAsync(old.Manifest, null, cancellationToken);
        }
        catch (KubeException refusal) when (refusal.Status == HttpStatusCode.UnprocessableEntity)
        {
            var manifest = old.Manifest.DeepClone().AsObject();
            manifest["spec"]!.AsObject().Remove("clusterIP");
            manifest["spec"]!.AsObject().Remove("clusterIPs");
            await client.ApplyAsync(manifest, null, cancellationToken);
        }
    }
}
