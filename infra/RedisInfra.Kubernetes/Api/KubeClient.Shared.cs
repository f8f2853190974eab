using System.Collections.Concurrent;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    /// <summary>Then the files that the kubeconfig names are read again: a certificate may have been renewed.</summary>
    private static readonly TimeSpan s_sharedFor = TimeSpan.FromMinutes(1);
    private static readonly ConcurrentDictionary<string, KubeClient> s_shared = new();
    private long? _sharedSince;

    /// <summary>
    /// Does the same as <see cref="ConnectAsync"/>, with the same checks, but uses the connections and the list of
    /// kinds of an earlier call. That takes one round trip instead of five. Disposing of the client closes nothing:
    /// idle connections end by themselves.
    /// </summary>
    /// <inheritdoc cref="ConnectAsync" path="/exception"/>
    public static async Task<KubeClient> ShareAsync(KubeTarget target, CancellationToken cancellationToken)
    {
        var (context, cluster, user) = await KubeconfigEntry.FindAsync(target, cancellationToken);
        var key = $"{context.Name} {context.Namespace} {cluster.ToJsonString()} {user.ToJsonString()}";
        var time = TimeProvider.System;
        if (!s_shared.TryGetValue(key, out var client) || time.GetElapsedTime(client._sharedSince ?? 0) > s_sharedFor)
        {
            s_shared[key] = client = new KubeClient(KubeLogin.Open(new(context, cluster, user)), context, time)
            {
                _sharedSince = time.GetTimestamp(),
            };
        }

        var identity = target.Identity is { } expected
            ? client.RequireAsync(expected, cancellationToken) : Task.CompletedTask;
        await client.CheckAsync(cancellationToken);
        await identity;
        return client;
    }
}
