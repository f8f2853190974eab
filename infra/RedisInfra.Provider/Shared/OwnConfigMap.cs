using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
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

    /// <summary>Sends a merge patch, and first creates the ConfigMap if it doesn't exist.</summary>
    /// <exception cref="DiagnosticException">A request has failed, or the ConfigMap is somebody else's.</exception>
    public Task PatchAsync(JsonObject patch, CancellationToken cancellationToken) =>
        KubernetesFailures.ExplainAsync(Address.DisplayName, "The ConfigMap couldn't be changed", async () =>
        {
            var client = await environment.OpenKubernetes(settings, cancellationToken);
            await EnsureAsync(client, cancellationToken);
            await client.PatchAsync("v1", Address.Kind, null, Address.Name, patch, null, cancellationToken);
        });

    private async Task EnsureAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        var found = await client.GetAsync(Address, cancellationToken);
        if (found is null)
        {
            var manifest = Address.With(DeploymentLabels.Common(settings), "data", new JsonObject());
            await client.WriteAsync(manifest, settings, cancellationToken);
        }
        else if (!DeploymentLabels.IsOf(found, settings))
        {
            throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
                Address.DisplayName, "The ConfigMap already exists, and doesn't have the labels of this deployment."));
        }
    }
}
