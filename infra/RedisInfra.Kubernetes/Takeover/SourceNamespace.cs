using RedisInfra.Model.Takeover;

namespace RedisInfra.Kubernetes.Takeover;

/// <summary>Reads what is needed to reach the servers in a namespace.</summary>
public static class SourceNamespace
{
    /// <summary>Its pods and Services.</summary>
    /// <exception cref="KubeException">The server refused.</exception>
    public static async Task<PodDirectory> DirectoryAsync(
        this KubeClient client, string @namespace, CancellationToken token)
    {
        var lists = await Task.WhenAll(
            client.ListAsync("v1", "Pod", @namespace, null, token),
            client.ListAsync("v1", "Service", @namespace, null, token));
        return new(@namespace, [.. lists[0].Items], [.. lists[1].Items]);
    }

    /// <summary>The texts of one of its Secrets.</summary>
    /// <exception cref="IOException">It doesn't exist.</exception>
    public static async Task<IReadOnlyDictionary<string, string>> SecretAsync(
        this KubeClient client, string @namespace, string name, CancellationToken token) =>
        (await client.GetAsync("v1", "Secret", @namespace, name, token))?.SecretTexts().ToDictionary()
        ?? throw new IOException($"the Secret {@namespace}/{name} doesn't exist");
}
