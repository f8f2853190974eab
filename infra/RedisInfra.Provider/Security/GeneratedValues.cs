using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Security;

/// <summary>
/// The Secret NAME-generated, with a copy of each password and certificate that was generated for a deployment. A new
/// resource takes its value from this Secret, so losing the Pulumi state doesn't change passwords or certificates (ADR
/// 0023).
/// </summary>
internal sealed class GeneratedValues(ProviderEnvironment environment)
{
    /// <summary>The last part of the Secret's name.</summary>
    public const string Role = "generated";

    /// <summary>Serializes changes of the Secret, because each change writes the whole Secret.</summary>
    private static readonly SemaphoreSlim s_writeLock = new(1);

    /// <summary>The copy of a value; null if there is none.</summary>
    public async Task<string?> FindAsync(KubernetesSettings settings, string key, CancellationToken cancellationToken)
    {
        Dictionary<string, string> values = [];
        await KubernetesFailures.ExplainAsync(
            SecretRef(settings).DisplayName, "The Secret couldn't be read",
            async () => values = await ReadAsync(settings, cancellationToken));
        return values.GetValueOrDefault(key);
    }

    public async Task<InheritedValues> OpenInheritedAsync(
        KubernetesSettings settings, Predecessor? predecessor, CancellationToken cancellationToken) =>
        new(await environment.OpenKubernetes(settings, cancellationToken), settings, predecessor);

    public Task KeepAsync(KubernetesSettings settings, string key, string value, CancellationToken cancellationToken) =>
        SetAsync(settings, key, value, cancellationToken);

    /// <summary>Removes the copy of a value. Deletes the Secret when it becomes empty.</summary>
    public Task ForgetAsync(KubernetesSettings settings, string key, CancellationToken cancellationToken) =>
        SetAsync(settings, key, value: null, cancellationToken);

    private async Task SetAsync(
        KubernetesSettings settings, string key, string? value, CancellationToken cancellationToken)
    {
        var secret = SecretRef(settings);
        await s_writeLock.WaitAsync(cancellationToken);
        try
        {
            await KubernetesFailures.ExplainAsync(secret.DisplayName, "The Secret couldn't be changed", ChangeAsync);
        }
        finally
        {
            s_writeLock.Release();
        }

        async Task ChangeAsync()
        {
            var values = await ReadAsync(settings, cancellationToken);
            if (value is null)
                values.Remove(key);
            else
                values[key] = value;

            var client = await environment.OpenKubernetes(settings, cancellationToken);
            var manifest = secret.With(DeploymentLabels.Common(settings), "data", ObjectFacts.SecretData(values));
            if (values.Count == 0)
                await client.DeleteAsync(secret, cancellationToken);
            else
                await client.WriteAsync(manifest, settings, cancellationToken);
        }
    }

    private async Task<Dictionary<string, string>> ReadAsync(
        KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var secret = SecretRef(settings);
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var found = await client.GetAsync(secret, cancellationToken);
        if (found is null || DeploymentLabels.IsOf(found, settings))
            return new(found?.SecretTexts() ?? []);
        throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
            secret.DisplayName, "The Secret already exists, and doesn't have the labels of this deployment."));
    }

    private static KubeObjectRef SecretRef(KubernetesSettings settings) => settings.AddressOf("Secret", Role);
}
