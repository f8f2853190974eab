using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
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

    /// <summary>
    /// The keys that this run has written, which must not be removed again. When a resource is replaced, the old
    /// resource is deleted after the new resource has written the same key.
    /// </summary>
    private readonly HashSet<(KubeObjectRef Secret, string Key)> _written = [];

    /// <summary>The copy of a value; null if there is none.</summary>
    public async Task<string?> FindAsync(KubernetesSettings settings, string key, CancellationToken cancellationToken)
    {
        string? found = null;
        await UseAsync(
            settings, "read",
            (_, values) =>
            {
                found = values.GetValueOrDefault(key);
                return Task.CompletedTask;
            },
            cancellationToken);
        return found;
    }

    public Task KeepAsync(KubernetesSettings settings, string key, string value, CancellationToken cancellationToken) =>
        ChangeAsync(
            settings,
            values =>
            {
                values[key] = value;
                _written.Add((SecretRef(settings), key));
            },
            cancellationToken);

    /// <summary>
    /// Removes the copy of a value, unless this run has written it. Deletes the Secret when it becomes empty.
    /// </summary>
    public Task ForgetAsync(KubernetesSettings settings, string key, CancellationToken cancellationToken) =>
        ChangeAsync(
            settings,
            values =>
            {
                if (!_written.Contains((SecretRef(settings), key)))
                    values.Remove(key);
            },
            cancellationToken);

    private async Task ChangeAsync(
        KubernetesSettings settings, Action<Dictionary<string, string>> change, CancellationToken cancellationToken)
    {
        await s_writeLock.WaitAsync(cancellationToken);
        try
        {
            await UseAsync(
                settings, "changed",
                (client, values) =>
                {
                    change(values);
                    return values.Count == 0
                        ? client.DeleteAsync(SecretRef(settings), cancellationToken)
                        : client.WriteAsync(SecretOf(settings, values), settings, cancellationToken);
                },
                cancellationToken);
        }
        finally
        {
            s_writeLock.Release();
        }
    }

    private Task UseAsync(
        KubernetesSettings settings, string verb, Func<IKubeClient, Dictionary<string, string>, Task> use,
        CancellationToken cancellationToken)
    {
        var secretRef = SecretRef(settings);
        return KubernetesFailures.ExplainedAsync(
            async () =>
            {
                var client = await environment.OpenKubernetes(settings, cancellationToken);
                var found = await client.GetAsync(secretRef, cancellationToken);
                if (found is not null && !DeploymentLabels.IsOf(found, settings))
                {
                    throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
                        secretRef.DisplayName,
                        "The Secret already exists, and doesn't have the labels of this deployment."));
                }

                await use(client, new(found?.SecretTexts() ?? []));
            },
            why => KubernetesErrors.RequestFailed.At(secretRef.DisplayName, $"The Secret couldn't be {verb}: {why}."));
    }

    private static KubeObjectRef SecretRef(KubernetesSettings settings) => settings.AddressOf("Secret", Role);

    private static JsonObject SecretOf(KubernetesSettings settings, Dictionary<string, string> values) =>
        SecretRef(settings).With(
            DeploymentLabels.Common(settings), "data",
            new JsonObject(values.Select(value => KeyValuePair.Create(
                value.Key, (JsonNode?)Convert.ToBase64String(Encoding.UTF8.GetBytes(value.Value))))));
}
