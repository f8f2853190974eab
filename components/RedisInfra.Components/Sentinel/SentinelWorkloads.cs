using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>Declares the StatefulSets of members and Sentinels, and the resources that manage them.</summary>
internal static class SentinelWorkloads
{
    /// <returns>The topology, after which the set works.</returns>
    public static Topology Declare(RedisSentinelScope scope, Resource account)
    {
        var layout = scope.Layout;
        var memberConfig = SentinelConfigs.OfMembers(scope);
        var sentinelConfig = SentinelConfigs.OfSentinels(scope);
        var memberSet = Members(scope, memberConfig);
        var sentinelSet = Sentinels(scope, sentinelConfig);
        var drain = new Drain(
            scope.ChildName("drain"), SentinelActions.Args(scope), scope.ProtectedChild(scope.Credentials.Secret));

        var memberLists = SentinelConfigs.DeclareMemberLists(scope, drain);
        var sentinelNames = SentinelServices.SentinelNames(scope);
        Resource[] neededByAll = [account, memberLists, sentinelNames, scope.Credentials.Secret];
        var exports = scope.Data.Exports(
            scope, Labels.Create(scope.Name, "volume"), layout.WorkloadName, layout.MemberPods);
        Resource[] neededByMembers = [memberConfig.Files, .. exports, .. neededByAll];

        scope.Inventory.Costs.AddShards(count: 1, scope.Args);
        var settings = ServerConfig.CheckOf(scope, scope.Args);
        var dataCheck = DataCheck.Create("data-check", [memberSet], settings, [drain, .. neededByMembers]);
        var memberNames = SentinelServices.MemberNames(scope);
        var members = memberSet.Declare(drain, [dataCheck, memberNames, .. neededByMembers]);
        // The Sentinels depend on the members, so that a refusal of the data check leaves both unchanged.
        var sentinels = sentinelSet.Declare(drain, [sentinelConfig.Files, members, .. neededByAll]);
        DeclareBudgets(scope);

        var rollout = Rollout.Create(
            scope, "rollout", dataCheck, [memberSet, sentinelSet], [members, sentinels], MovedPods.Servers);
        var topologyArgs = SentinelActions.Args(scope);
        topologyArgs.Workloads = ServerSet.Digests([memberSet, sentinelSet]);
        return new Topology(scope.ChildName("topology"), topologyArgs, scope.Child(rollout));
    }

    private static void DeclareBudgets(RedisSentinelScope scope)
    {
        var name = scope.Name;
        var layout = scope.Layout;
        Workloads.Budget(scope, "budget", layout.WorkloadName, Labels.Create(name, "budget"), Labels.Selector(name));
        Workloads.Budget(
            scope, "sentinel-budget", layout.SentinelName, Labels.ForSentinels(name), Labels.SentinelSelector(name));
    }

    private static ServerSet Members(RedisSentinelScope scope, VersionedConfig config)
    {
        var args = scope.Args;
        var layout = scope.Layout;
        var labels = Labels.Create(scope.Name, Labels.NodeComponent);
        var selector = Labels.Selector(scope.Name);
        var pod = Pod(scope, args.EffectiveResources, ServerKind.Member, scope.Domain) with
        {
            HasMemoryGuard = ServerConfig.IsGuarded(args),
        };
        var placement = scope.PlacementOf(selector) with { RequirableKeys = scope.RequirableKeys?.Members };
        var spec = pod.RedisSpec(SentinelDefaults.GraceSeconds, placement, config, args, scope.Data);
        spec.Volumes.Add(scope.Credentials.VolumeForServer(SystemUser.Admin, SystemUser.Replica));
        var podLabels = new Dictionary<string, string>(labels);
        if (args.Pool is { } pool)
            podLabels[Labels.Ring] = pool.Ring;
        var template = PodBuilder.Template(args, podLabels, config.Annotations(), spec);
        return new ServerSet(
            scope, "member", layout.WorkloadName, labels, selector, layout.NodesName, layout.MemberPods, template)
        {
            Volumes = [scope.Data],
            Persists = !scope.Spec.Persistence.IsNone,
            HasReplicas = scope.Spec.Members > 1,
        };
    }

    private static ServerSet Sentinels(RedisSentinelScope scope, VersionedConfig config)
    {
        var args = scope.Args;
        var layout = scope.Layout;
        var labels = Labels.ForSentinels(scope.Name);
        var selector = Labels.SentinelSelector(scope.Name);
        var id = new EnvVarArgs
        {
            Name = PodLayout.SentinelId,
            Value = scope.Namespace.Apply(ns => Naming.Digest($"{ns}/{scope.Name}", 32)),
        };
        var sentinel = new ContainerArgs
        {
            Name = ServerContainers.Sentinel,
            Image = args.Image,
            ImagePullPolicy = $"{args.ImagePullPolicy}",
            Command = { "sh", $"{ContainerBuilder.Folder}/start.sh", args.Engine.Program() },
            Ports = { ContainerBuilder.Port("sentinel", SentinelDefaults.Port) },
            // This variable tells cli.sh that it runs in the pod of a Sentinel.
            Env = { id },
            Resources = ContainerBuilder.Resources(args.EffectiveSentinelResources),
            VolumeMounts = PodBuilder.Mounts(PodCredentials.Mount()),
            SecurityContext = ContainerBuilder.Restricted(),
        };
        var pod = Pod(scope, args.EffectiveSentinelResources, ServerKind.Sentinel, scope.SentinelDomain, id);
        var placement = scope.PlacementOf(selector) with { RequirableKeys = scope.RequirableKeys?.Sentinels };
        var spec = pod.Spec(SentinelDefaults.SentinelGraceSeconds, placement, config, sentinel);
        spec.Volumes.Add(scope.Credentials.VolumeForSentinel(SystemUser.Admin, SystemUser.Sentinel));
        return new ServerSet(
            scope, "sentinel", layout.SentinelName, labels, selector, layout.SentinelNodesName, layout.SentinelPods,
            PodBuilder.Template(args, labels, config.Annotations(), spec));
    }

    private static AgentPod Pod(
        RedisSentinelScope scope, ContainerResources resources, ServerKind kind, Output<string> domain,
        params EnvVarArgs[] env)
    {
        var name = new EnvVarArgs
        {
            Name = PodLayout.MasterName,
            Value = scope.Namespace.Apply(_ => scope.Layout.MasterName),
        };
        return new AgentPod(scope, resources, kind)
        {
            Set = (scope.Layout.SetName, domain),
            Env = [name, .. env],
        };
    }
}
