using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental.Provider;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Deletes objects and waits until they are gone.</summary>
internal sealed class ObjectRemover(ICluster cluster, Progress progress, TimeProvider time)
{
    private static readonly TimeSpan s_defaultTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromSeconds(1);

    public async Task DeleteAsync(ObjectRef target, DeleteRequest request, CancellationToken cancellationToken)
    {
        var declared = request.OldInputs.IsEmpty ? request.OldOutputs : request.OldInputs;
        if (await cluster.LocateAsync(target, cancellationToken) is not { } served)
            return;
        try
        {
            if (!await cluster.DeleteAsync(served, Annotations.Propagation(declared), cancellationToken)
                || Annotations.SkipsAwait(declared))
            {
                return;
            }

            var uid = ObjectName.Metadata(request.OldOutputs).Text("uid");
            var timeout = Annotations.Timeout(declared, request.Timeout) ?? s_defaultTimeout;
            await WaitUntilGoneAsync(served, uid, timeout, cancellationToken);
        }
        catch (ClusterException e)
        {
            throw new PluginException(Messages.Refused(target, "deleted", e));
        }
    }

    private async Task WaitUntilGoneAsync(
        ObjectRef served, string? uid, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        var pause = s_firstPause;
        while (await cluster.GetAsync(served, cancellationToken) is { } live)
        {
            // Another object with the same name isn't ours to wait for.
            if (uid is not null && live["metadata"]?["uid"]?.GetValue<string>() != uid)
                return;
            var finalizers = Finalizers(live);
            if (time.GetElapsedTime(start) > timeout)
                throw new PluginException(Messages.NotDeleted(served, timeout, finalizers));
            progress.Report(finalizers.IsEmpty
                ? "waiting until it is gone" : $"waiting for finalizers: {string.Join(", ", finalizers)}");
            await Task.Delay(pause, time, cancellationToken);
            pause = pause * 2 < s_longestPause ? pause * 2 : s_longestPause;
        }
    }

    private static ImmutableArray<string> Finalizers(JsonObject live) =>
        [.. (live["metadata"]?["finalizers"] as JsonArray ?? []).Select(f => f?.GetValue<string>() ?? "")];
}
