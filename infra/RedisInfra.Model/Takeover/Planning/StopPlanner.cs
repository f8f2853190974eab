using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>
/// Decides which workloads a takeover stops after the switch: those that run nothing but the source.
/// See docs/runbooks/takeover.md#the-old-pods.
/// </summary>
/// <param name="servers">The servers of the source that have answered, with their settings.</param>
/// <param name="switched">The names of the Services that are switched in the source's namespace.</param>
public sealed class StopPlanner(
    Installation source, IReadOnlyList<OldServer> servers, PodDirectory directory, IReadOnlyList<string> switched)
{
    private static readonly string[] s_redisWords = ["redis", "valkey", "sentinel"];

    private readonly HashSet<ServerLocation> _locations =
    [
        .. source.Servers.Where(server => !WatchesOtherMasters(server)).Select(server => server.Location),
        .. source.Unreachable.Select(server => server.Location),
    ];

    private IEnumerable<PodInfo> ForeignPods => directory.Pods.Where(pod => !pod.HasEnded && !pod.IsManagedByUs);

    public IReadOnlyList<OldWorkload> Plan()
    {
        var exclusive = ForeignPods.GroupBy(pod => pod.Workload)
            .Where(pods => pods.Key.Kind is Kinds.StatefulSet or Kinds.Deployment or Kinds.Pod)
            .Where(pods => IsOfServers([.. pods]) || pods.All(IsProxyOfSource));
        return [.. exclusive.Select(Describe)];
    }

    /// <summary>What happens to the old pods, as clauses for the preview.</summary>
    public IEnumerable<string> Notes()
    {
        var workloads = Plan();
        var stopped = workloads.Where(workload => !workload.KeepsRunning).Select(workload => $"{workload}").ToList();
        if (stopped.Count > 0)
            yield return $"after the switch, the containers of {Amounts.List(stopped)} are stopped. Their data stays";

        const string Risk = "An old server that restarts may take writes again";
        foreach (var workload in workloads.Where(workload => workload.KeepsRunning))
            yield return $"{workload} isn't stopped, because its data isn't known to be on a volume. {Risk}";

        var shared = ForeignPods.Where(pod => ServersIn(pod).Any() && !workloads.Any(workload => workload.Has(pod)));
        foreach (var (kind, name) in shared.Select(pod => pod.Workload).Distinct())
            yield return $"{kind} {name} isn't stopped, because it may run more than the source. {Risk}";
    }

    private static bool WatchesOtherMasters(FoundServer server) => server.Info.Number("sentinel_masters") > 1;

    private static bool IsNamedAfterRedis(PodInfo pod) => s_redisWords.Any(pod.Workload.Name.Contains);

    private OldWorkload Describe(IGrouping<(string Kind, string Name), PodInfo> pods) =>
        new(pods.Key.Kind, pods.Key.Name)
        {
            KeepsRunning = !pods.All(KeepsDataWhenStopped),
            Pvcs = [.. pods.SelectMany(pod => pod.Pvcs).Distinct()],
            Secrets = [.. pods.SelectMany(pod => pod.Secrets).Distinct()],
        };

    private IEnumerable<OldServer> ServersIn(PodInfo pod) => servers.Where(server => server.IsIn(pod));

    /// <summary>No server names a replica that is down, so a pod in which nothing runs counts as one.</summary>
    private bool IsOfServers(List<PodInfo> pods) =>
        pods.Any(pod => ServersIn(pod).Any()) && pods.All(pod => RunsOnlySource(pod) || pod.IsDown);

    private bool RunsOnlySource(PodInfo pod)
    {
        var ports = _locations.Where(location => location.IsPod && location.Host == pod.Name)
            .Select(location => location.Port);
        var own = ports.Select(pod.ContainerAt).OfType<ContainerInfo>().ToList();
        var hasSharedSentinel = ServersIn(pod).Any(server => !_locations.Contains(server.Location));
        return own.Count > 0 && !hasSharedSentinel && pod.Containers.Except(own).All(IsSidecar);

        // In a pod with another name, Redis may itself be the sidecar of an application.
        bool IsSidecar(ContainerInfo container)
        {
            var hasClientPort = container.Ports.Any(port => port.Kind != PortKind.Other);
            var hasServersImage = own.Any(server => server.Image == container.Image);
            if (hasServersImage)
                return !hasClientPort;

            var isExporter = container.Ports.Count > 0 && !hasClientPort;
            return isExporter || IsNamedAfterRedis(pod);
        }
    }

    /// <summary>The proxies of a ring are left out, because they may serve other pools, too.</summary>
    private bool IsProxyOfSource(PodInfo pod)
    {
        if (source.Ring is not null || !IsNamedAfterRedis(pod) || !directory.ProxiesOf(source).Contains(pod))
            return false;

        var services = directory.Services.Where(service => directory.PodsOf(service).Contains(pod))
            .Where(service => ServicePort.Read(service).Count > 0).ToList();
        return services.Count > 0 && services.All(service => switched.Contains(service.Name));
    }

    private bool KeepsDataWhenStopped(PodInfo pod)
    {
        return ServersIn(pod).Where(server => server.IsMaster).All(HasFolderOnVolume);

        bool HasFolderOnVolume(OldServer master) =>
            master.Folder is { } folder && pod.ContainerAt(master.Location.Port)?.IsOnVolume(folder) is true;
    }
}
