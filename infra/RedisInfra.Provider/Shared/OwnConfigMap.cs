using System.Text.Json.Nodes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>A ConfigMap of a deployment, whose entries several resources may change at the same time.</summary>
/// <param name="role">The last part of its name.</param>
internal sealed class OwnConfigMap(ProviderEnvironment environment, KubernetesSettings settings, string role)
{
    private KubeObjectRef Address => settings.AddressOf("ConfigMap", role);

    /// <summary>The ConfigMap; null if it doesn't exist.</summary>
    public async Task<JsonObject?> ReadAsync(CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        return await client.GetAsync(Address, cancellationToken);
    }

    /// <summary>Sends a merge patch.</summary>
    /// <param name="mayCreate">Whether a missing ConfigMap is created first. Otherwise it stays missing.</param>
    /// <exception cref="DiagnosticException">A request has failed, or the ConfigMap is somebody else's.</exception>
    public Task PatchAsync(JsonObject patch, bool mayCreate, CancellationToken cancellationToken) =>
        KubernetesFailures.ExplainAsync(Address.DisplayName, "The ConfigMap couldn't be changed", async () =>
        {
            var client = await environment.OpenKubernetes(settings, cancellationToken);
            if (await client.GetAsync(Address, cancellationToken) is { } found)
                RequireOwn(found);
            else if (mayCreate)
                await client.WriteAsync(EmptyManifest(), settings, cancellationToken);
            else
                return;
            await client.PatchAsync("v1", Address.Kind, null, Address.Name, patch, null, cancellationToken);
        });

    private JsonObject EmptyManifest() => Address.With(DeploymentLabels.Common(settings), "data", new JsonObject());

    private void RequireOwn(JsonObject found)
    {
        if (DeploymentLabels.IsOf(found, settings))
            return;
        throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
            Address.DisplayName, "The ConfigMap already exists, and doesn't have the labels of this deployment."));
    }
}
