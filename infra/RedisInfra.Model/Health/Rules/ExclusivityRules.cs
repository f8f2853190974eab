using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Nothing but the declared pods serves the deployment's clients, or uses its volumes.</summary>
internal static class ExclusivityRules
{
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        // Each pod of a stopped deployment already has a finding.
        if (context.Declaration.IsStopped)
            return CheckServicesAndPvcs(context);

        var undeclared = context.Roster.Undeclared
            .Where(pod => !pod.IsTerminating && !IsLeftByARemovedSet(context.Declaration, pod));
        return
        [
            .. undeclared.Select(pod => UndeclaredPod(context, pod)),
            .. context.Declaration.Workloads.SelectMany(workload => SurplusServers(context.Roster, workload)),
            .. CheckServicesAndPvcs(context),
            .. SecondBudgets(context),
        ];
    }

    /// <summary>Finds Services that lead clients to other servers, and PVCs that other pods mount.</summary>
    private static IEnumerable<Finding> CheckServicesAndPvcs(HealthContext context)
    {
        var services = context.Declaration.OfKind(Kinds.Service);
        var aliases = context.Declaration.Objects.Where(declared => declared.IsAlias);
        return
        [
            .. services.Select(service => MisledService(context, service)).OfType<Finding>(),
            .. aliases.Select(alias => FormerPods(context.Observation, alias)).OfType<Finding>(),
            .. ForeignVolumeUsers(context),
        ];
    }

    private static Finding UndeclaredPod(HealthContext context, ObservedPod pod)
    {
        var workload = context.Observation.Objects.FirstOrDefault(
            found => found.Kind is Kinds.StatefulSet or Kinds.Deployment && found.Name == pod.Workload);
        var isWorkloadDeclared = context.Declaration.Workloads.Any(declared => declared.Name == pod.Workload);
        // Pulumi deletes workloads at the very end of an update, and a scaled workload deletes its pods a moment later.
        var isLeaving = isWorkloadDeclared ? workload?.IsScaledByPulumi : workload?.IsAppliedByPulumi;
        if (isLeaving is true)
        {
            return Finding.About(
                pod.Name, HealthLevel.AtRisk, HealthErrors.UpdateUnfinished, "The pod isn't declared any more.");
        }

        if (isWorkloadDeclared || WouldBeAdopted(context.Declaration, pod))
            return SurplusPod(pod);

        var level = pod.IsReady && MayHaveOwnWrites(pod) ? HealthLevel.Failing : HealthLevel.AtRisk;
        var owner = pod.Workload is null ? "It has no workload." : $"It belongs to the workload {pod.Workload}.";
        var foreign = Finding.About(
            pod.Name, level, HealthErrors.ForeignPod,
            $"The pod isn't declared, but has the labels of the deployment. {owner}");
        return foreign with { Action = UpAction.Fail };
    }

    /// <summary>A StatefulSet that is created again adopts its orphaned pods, and deletes the surplus ones.</summary>
    private static bool WouldBeAdopted(Declaration declaration, ObservedPod pod) =>
        pod.Workload is null && declaration.OfKind(Kinds.StatefulSet).Any(
            statefulSet => StatefulSetPods.IsPodOf(statefulSet.Name, pod.Name) && statefulSet.Selects(pod.Labels));

    /// <summary><see cref="OrphanRules"/> reports such a pod.</summary>
    private static bool IsLeftByARemovedSet(Declaration declaration, ObservedPod pod) =>
        pod.IsOrphan && !WouldBeAdopted(declaration, pod);

    /// <summary>Kubernetes may remove any pod of a Deployment, so all servers with data count.</summary>
    private static IEnumerable<Finding> SurplusServers(PodRoster roster, DeclaredObject workload)
    {
        if (workload is not { Kind: Kinds.Deployment, Replicas: { } replicas })
            return [];
        var servers = roster.PodsOf(workload).Where(pod => !pod.IsTerminating && MayHaveOwnWrites(pod)).ToList();
        return servers.Count > replicas ? servers.Select(SurplusPod) : [];
    }

    private static Finding SurplusPod(ObservedPod pod)
    {
        if (!MayHaveOwnWrites(pod))
        {
            var surplus = Finding.About(
                pod.Name, HealthLevel.AtRisk, HealthErrors.WorkloadScaled,
                "The pod isn't declared, and has no data of its own.",
                remedy: "Run `redisinfra up`, or `pulumi up --refresh`, which removes it.");
            return surplus with { Action = UpAction.Revert };
        }

        var keys = pod.ReadInfo() is { } info ? $"the {Amounts.Count(info.KeyCount, "key")}" : "the data";
        var level = pod.IsReady ? HealthLevel.Failing : HealthLevel.AtRisk;
        return Finding.About(pod.Name, level, HealthErrors.SurplusServer) with
        {
            Action = UpAction.RevertWithConsent,
            Loss = $"{keys} of {pod.Name}",
            LossUids = [pod.Uid],
        };
    }

    /// <summary>Whether the pod may have data that no declared server has, or its server doesn't answer.</summary>
    private static bool MayHaveOwnWrites(ObservedPod pod)
    {
        if (!pod.IsDataServer)
            return false;

        // An empty master that is ready can get writes between this observation and its removal.
        if (pod.ReadInfo() is { } info)
            return info.Text("role") == "master" && (info.Contents.HasData || pod.IsReady);

        // A server that has crashed may have left writes in its files.
        if (pod.WasReady)
            return true;
        if (!pod.IsRunning)
            return false;

        // An agent that answers, but has neither INFO nor an error of its server, hasn't started a server.
        var hasNoServer = pod.Agent?.Health is { ClientError: null };
        return pod.Container == ServerContainers.Redis ? !hasNoServer : pod.IsReady;
    }

    private static Finding? MisledService(HealthContext context, DeclaredObject declared)
    {
        if (context.Observation.Find(Kinds.Service, declared.Name) is not { IsTerminating: false } service)
            return null;

        var targets = ForeignTargets(context, service);
        if (targets.Count == 0)
            return declared.IsAlias ? DeadAlias(context.Roster, service) : null;

        var names = Amounts.List(targets.Select(target => target.Name));
        var misled = Finding.About(
            $"{service}", HealthLevel.Failing, HealthErrors.ForeignEndpoints,
            $"The Service leads to {names}, and not only to the pods of the deployment.");
        if (declared.IsAlias)
            return misled with { Action = UpAction.Revert };
        if (!ObjectRules.HasOtherSelector(declared, service) && ExternalNameOf(service) is null)
            return misled with { Action = UpAction.Fail };
        return misled with
        {
            Action = ObjectRules.IsForMonitoring(declared) ? UpAction.Revert : UpAction.RevertWithConsent,
            Loss = $"what clients have written to {names}",
            LossUids = [.. targets.Select(target => target.Uid)],
        };
    }

    /// <summary>
    /// The selector also counts, and not only the endpoints: an old server that isn't ready now may have taken writes,
    /// and the endpoints may be unreadable. The consent to switch an alias isn't based on this list, but on the
    /// provider's AliasServices, which also knows the routes of the last update, and aliases in other namespaces.
    /// </summary>
    private static List<(string Name, string Uid)> ForeignTargets(HealthContext context, ObservedObject service)
    {
        var own = context.Roster.All.Select(pod => pod.Name).ToHashSet();
        var endpoints = context.Observation.Endpoints.Where(endpoint => endpoint.Service == service.Name).ToList();
        var pods = context.Observation.Pods
            .Where(pod => !own.Contains(pod.Name) && !pod.IsTerminating && !pod.IsStopped)
            .Where(pod => service.Selects(pod.Labels) || endpoints.Any(endpoint => endpoint.Pod == pod.Name))
            .Select(pod => (pod.Name, pod.Uid));
        var addresses = endpoints.Where(endpoint => endpoint.Pod is null).Select(endpoint => endpoint.Address);
        if (ExternalNameOf(service) is { } host)
            addresses = addresses.Append(host);
        return [.. pods, .. addresses.Distinct().Select(address => (address, address))];
    }

    /// <summary>The host to which a Service of the type ExternalName leads, whatever its selector says.</summary>
    private static string? ExternalNameOf(ObservedObject service)
    {
        var spec = service.Content["spec"];
        return (string?)spec?["type"] == "ExternalName" ? (string?)spec?["externalName"] : null;
    }

    /// <summary>The selector of an alias isn't declared, so the alias is judged by where it leads.</summary>
    private static Finding? DeadAlias(PodRoster roster, ObservedObject service)
    {
        if (roster.Declared.Count == 0)
            return null;
        if (roster.Declared.Any(pod => service.Selects(pod.Labels)))
            return null;
        var dead = Finding.About(
            $"{service}", HealthLevel.Failing, HealthErrors.SelectorChanged,
            "Its selector matches no pod of the deployment.");
        return dead with { Action = UpAction.Revert };
    }

    /// <summary>A changed Service only leads new connections elsewhere. Open connections stay at their pods.</summary>
    private static Finding? FormerPods(Observation observation, DeclaredObject alias)
    {
        var annotations = observation.Find(Kinds.Service, alias.Name)?.Content["metadata"]?["annotations"];
        var former = $"{annotations?[DeclaredObject.FormerPodsAnnotation]}".Split(',');
        var running = observation.Pods.Where(pod => former.Contains(pod.Name) && !pod.IsStopped).ToList();
        if (running.Count == 0)
            return null;
        var names = Amounts.List(running.Select(pod => pod.Name));
        var text = $"The Service used to lead to servers that are still running: {names}.";
        return Finding.About($"{alias}", HealthLevel.Failing, TakeoverErrors.FormerPodsRun, text);
    }

    private static IEnumerable<Finding> ForeignVolumeUsers(HealthContext context)
    {
        var own = context.Roster.All.Select(pod => pod.Name).ToHashSet();
        var pvcs = context.Roster.Declared.SelectMany(pod => pod.DataPvcs)
            .Union(context.Declaration.StoppedPvcs ?? []).ToHashSet();
        foreach (var pod in context.Observation.Pods.Where(pod => !own.Contains(pod.Name) && !pod.IsTerminating))
        {
            if (pod.Pvcs.FirstOrDefault(pvcs.Contains) is not { } pvc)
                continue;
            var text = $"The pod doesn't belong to the deployment, but mounts its PVC {pvc}.";
            yield return Finding.About(pod.Name, HealthLevel.AtRisk, HealthErrors.ForeignVolumeUser, text);
        }
    }

    /// <summary>Kubernetes refuses to evict a pod that two PodDisruptionBudgets select.</summary>
    private static IEnumerable<Finding> SecondBudgets(HealthContext context)
    {
        var declared = context.Declaration.OfKind(Kinds.Budget).ToList();
        var guarded = context.Roster.Declared
            .Where(pod => declared.Any(budget => budget.Selects(pod.Labels))).ToList();
        return context.Observation.Objects
            .Where(found => found is { Kind: Kinds.Budget, IsAppliedByPulumi: false })
            .Where(found => !declared.Any(budget => budget.Name == found.Name))
            .Where(found => guarded.Any(pod => found.Selects(pod.Labels)))
            .Select(found => Finding.About($"{found}", HealthLevel.AtRisk, HealthErrors.SecondBudget))
            .Select(finding => finding with { Action = UpAction.Fail });
    }
}
