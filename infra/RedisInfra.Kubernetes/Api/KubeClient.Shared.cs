using System.Collections.Concurrent;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    /// <summary>
    /// How long a client is shared. After that, the files that the kubeconfig names are read again, because a
    /// certificate may have been renewed.
    /// </summary>
    private static readonly TimeSpan s_sharedFor = TimeSpan.FromMinutes(1);
    private static readonly ConcurrentDictionary<string, KubeClient> s_shared = new();

    /// <summary>
    /// How long an identity is reused without reading it again. This is shorter than the time for which many operations
    /// keep running after their own identity check.
    /// </summary>
    private static readonly TimeSpan s_identityLifetime = TimeSpan.FromSeconds(5);
    private long? _sharedSince;
    private SeenIdentity? _seen;

    private ClusterIdentity? RecentIdentity =>
        _sharedSince is not null && _seen is { } seen && _time.GetElapsedTime(seen.At) < s_identityLifetime
            ? seen.Identity : null;

    /// <summary>
    /// Does the same as <see cref="ConnectAsync"/>, but uses the connections, the list of kinds and a recent identity
    /// of an earlier call for the same server and login. That saves five round trips. Disposing of the client closes
    /// nothing: idle connections end by themselves.
    /// </summary>
    /// <inheritdoc cref="ConnectAsync" path="/exception"/>
    public static async Task<KubeClient> ShareAsync(KubeTarget target, CancellationToken cancellationToken)
    {
        var (context, cluster, user) = await KubeconfigEntry.FindAsync(target, cancellationToken);
        var key = $"{context.Name} {context.Namespace} {cluster.ToJsonString()} {user.ToJsonString()}";
        var time = TimeProvider.System;
        if (!s_shared.TryGetValue(key, out var client) || time.GetElapsedTime(client._sharedSince ?? 0) > s_sharedFor)
        {
            client = new KubeClient(KubeLogin.Open(new(context, cluster, user)), context, time)
            {
                _sharedSince = time.GetTimestamp(),
                Gate = client?.Gate ?? new RequestGate(time),
            };
            s_shared[key] = client;
        }

        await client.CheckTargetAsync(target, cancellationToken);
        return client;
    }

    /// <summary>
    /// Checks that the cluster answers and is the expected one. Only a shared client can have a recent identity.
    /// </summary>
    private async Task CheckTargetAsync(KubeTarget target, CancellationToken cancellationToken)
    {
        if (RecentIdentity is null)
            await CheckAsync(cancellationToken);
        if (target.Identity is { } expected)
            await RequireAsync(expected, cancellationToken);
    }

    private sealed record SeenIdentity(ClusterIdentity Identity, long At);
}
