using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Leftovers;
using RedisInfra.Model.Takeover.Releases;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Takeover;

/// <summary>Reads and deletes the Kubernetes objects of an installation that was taken over.</summary>
internal sealed class OldInstallation(KubeClient client, DeployedTakeover takeover)
{
    private static readonly TimeSpan s_deletionTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    private string Namespace => takeover.Request.Namespace;

    /// <exception cref="KubeException">Objects couldn't be listed.</exception>
    public async Task<FinishPlan> PlanAsync(
        string name, TakeoverRecord record, StackUsage usage, CancellationToken cancellationToken)
    {
        // After the end, an object with an old name is somebody's new object.
        if (record.Stage == TakeoverStage.Finished || record.Workloads.Count == 0)
            return new([], [], []);

        var objects = await client.ListLiveAsync(Namespace, LiveObjects.UsualKinds, cancellationToken);
        var releases = await client.ReadReleasesAsync(Namespace, record.Workloads, cancellationToken);
        var furtherKinds = releases.SelectMany(contents => contents.RedisObjects)
            .Select(rendered => (rendered.ApiVersion, rendered.Id.Kind))
            .ExceptBy(LiveObjects.UsualKinds.Select(type => type.Kind), type => type.Kind);
        var further = await client.ListLiveAsync(Namespace, furtherKinds, cancellationToken);
        var aliases = takeover.Routes.ServiceNames.Where(alias => alias.Namespace == Namespace);
        var planner = new FinishPlanner(name, Namespace, [.. objects, .. further])
        {
            Recorded = [.. record.Workloads.SelectMany(ObjectsOf)],
            // Proxies with several pools still serve the other pools.
            Proxies = record.PoolPorts is [_] ? record.Proxies : [],
            Planned = record.Leftovers,
            Releases = releases,
            Aliases = [.. aliases.Select(alias => new ObjectName(Kinds.Service, alias.Name))],
            UsedByStack = usage.Needed,
        };
        return planner.Plan();
    }

    /// <summary>Deletes an object, and waits until it is gone. A workload only goes after its pods.</summary>
    /// <exception cref="KubeException">The server refused, or the name now belongs to another object.</exception>
    /// <exception cref="TimeoutException">The object stays, for example because a node is down.</exception>
    public async Task DeleteAsync(LiveObject item, CancellationToken cancellationToken)
    {
        var (kind, name) = item.Id;
        var propagation = item.Id.IsWorkload ? "Foreground" : "Background";
        var options = new DeleteOptions { Uid = item.Uid, PropagationPolicy = propagation };
        await client.DeleteAsync(item.ApiVersion, kind, item.Namespace, name, options, cancellationToken);
        await new Wait($"the deletion of the {item.Id}", s_deletionTimeout, s_pollInterval, client.Time)
            .UntilAsync(IsGoneAsync, cancellationToken);

        async Task<bool> IsGoneAsync()
        {
            var found = await client.GetMetadataAsync(item.ApiVersion, kind, item.Namespace, name, cancellationToken);
            return found?.Uid() != item.Uid;
        }
    }

    private static IEnumerable<ObjectName> ObjectsOf(OldWorkload workload) =>
    [
        new(workload.Kind, workload.Name),
        .. workload.Pvcs.Select(name => new ObjectName(Kinds.Pvc, name)),
        .. workload.Secrets.Select(name => new ObjectName(Kinds.Secret, name)),
    ];
}
