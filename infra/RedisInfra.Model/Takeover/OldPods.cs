using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover;

/// <summary>What is left of a source after the switch.</summary>
/// <param name="Directory">The pods of the source's namespace, as they are now.</param>
public sealed record OldPods(TakeoverRecord Record, PodDirectory Directory)
{
    /// <summary>The pods of all old workloads.</summary>
    public IEnumerable<PodInfo> All => Record.Workloads.SelectMany(PodsOf);

    /// <summary>The workloads of old masters whose pods are gone, but whose PVCs may still exist.</summary>
    public IEnumerable<OldWorkload> Removed =>
        OfMasters.Where(workload => workload.Pvcs.Count > 0 && !PodsOf(workload).Any());

    /// <summary>The pods that should be stopped, but may run.</summary>
    public IEnumerable<PodInfo> NotStopped =>
        Record.Workloads.Where(workload => !workload.KeepsRunning).SelectMany(PodsOf).Where(pod => !pod.IsStopped);

    /// <summary>
    /// The old servers in pods that aren't stopped, or whose kubelet hasn't confirmed the stop. Hosts are left out,
    /// because nothing proves that a host is still the old server.
    /// </summary>
    public IReadOnlyList<OldServer> RunningServers =>
        [.. Servers.Where(server => Directory.Pod(server.Location) is { IsStopped: false } or { IsDown: false })];

    /// <summary>The old servers at their current locations, without those whose pods belong to others now.</summary>
    public IReadOnlyList<OldServer> Servers => [.. Record.Old.Select(Relocate).Where(server => !IsReplaced(server))];

    /// <summary>
    /// The names of the pods whose servers were down at the switch. A rollback can't give them a role, so they only
    /// start when they can find their master through the Services.
    /// </summary>
    public IReadOnlyList<string> WithoutRole()
    {
        var servers = Servers;
        var ofServers = Record.Workloads.Where(workload => servers.Any(server => server.Workload == workload.Name));
        var pods = ofServers.SelectMany(PodsOf).Where(pod => !servers.Any(server => server.IsIn(pod)));
        return [.. pods.Select(pod => pod.Name)];
    }

    /// <summary>
    /// The pod or workload that keeps the Services from reaching a master, because it isn't ready; null if there is
    /// none. Of proxies and of Sentinels in pods of their own, one ready pod is enough.
    /// </summary>
    public string? FindUnready()
    {
        var servers = Servers;
        var masters = All.Where(pod => servers.Any(server => server.IsMaster && server.IsIn(pod)));
        if (masters.FirstOrDefault(pod => !pod.IsReady) is { } master)
            return $"the pod {master.Name}";

        var withData = servers.Where(server => server.Watches is null).Select(server => server.Workload);
        var down = Record.Workloads.ExceptBy(withData, workload => workload.Name)
            .FirstOrDefault(workload => !PodsOf(workload).Any(pod => pod.IsReady));
        return down is null ? null : $"the {down}";
    }

    /// <summary>
    /// Only stopped pods prove that a reverted Service has led nowhere. If the pods of the old masters are gone, they
    /// may have run before, and their PVCs may have writes.
    /// </summary>
    public ServiceDrift IncludeRemovedPods(ServiceDrift drift)
    {
        var removed = Removed.Select(workload => $"the former pods of the {workload}").ToList();
        if (removed.Count == 0 || drift is not { Diversion: null, Version: { } version })
            return drift;
        return drift with { Diversion = new(drift.Service, removed, version) };
    }

    /// <summary>The reasons why the source can't serve its keys again, each as a clause.</summary>
    /// <param name="missing">The recorded workloads and PVCs that no longer exist, each with its kind.</param>
    public IEnumerable<string> RollbackObstacles(IEnumerable<string> missing)
    {
        foreach (var name in missing)
            yield return $"the {name} no longer exists";

        // The further pod of a Deployment would be a second master behind the Service.
        var deployments = OfMasters.Where(workload => workload.Kind == Kinds.Deployment);
        var withoutRole = WithoutRole();
        foreach (var rolling in deployments.Where(item => PodsOf(item).Any(pod => withoutRole.Contains(pod.Name))))
            yield return $"the {rolling} has further pods since a rollout or a scaling, which you must revert first";

        foreach (var master in Record.Old.Where(server => server is { IsMaster: true, Location.IsPod: true }))
        {
            var pod = Directory.Pod(Relocate(master).Location);
            var isSamePod = pod is not null && pod.Uid == master.PodUid;
            var workload = WorkloadOf(master);
            if (workload is { Pvcs: [] } && !isSamePod)
                yield return $"the pod {master.Location.Host} was deleted, and had no PVC for its keys";
            else if (workload is null && (pod is null || IsReplaced(master)))
                yield return $"the pod {master.Location.Host} no longer exists";
        }
    }

    private IEnumerable<OldWorkload> OfMasters =>
        Record.Old.Where(server => server.IsMaster).Select(WorkloadOf).OfType<OldWorkload>().Distinct();

    private IEnumerable<PodInfo> PodsOf(OldWorkload workload) => Directory.Pods.Where(workload.Has);

    private OldWorkload? WorkloadOf(OldServer server) =>
        Record.Workloads.FirstOrDefault(workload => workload.Name == server.Workload);

    private bool IsReplaced(OldServer server)
    {
        if (Directory.Pod(server.Location) is not { } pod)
            return false;
        return WorkloadOf(server) is { } workload ? !workload.Has(pod) : pod.Owner?.Uid != server.Owner;
    }

    /// <summary>The successor of a Deployment's pod has another name.</summary>
    private OldServer Relocate(OldServer server)
    {
        if (WorkloadOf(server) is not { } workload || Directory.Pod(server.Location) is not null)
            return server;

        var recorded = Record.Old.Where(old => old.Workload == workload.Name).Select(old => old.Location.Host).ToList();
        var current = PodsOf(workload).Select(pod => pod.Name).Order(StringComparer.Ordinal).ToList();
        var successors = recorded.Except(current).Zip(current.Except(recorded)).ToDictionary();
        var hasFixedName = workload.Kind != Kinds.Deployment;
        if (hasFixedName || !successors.TryGetValue(server.Location.Host, out var successor))
            return server;
        return server with { Location = server.Location with { Host = successor } };
    }
}
