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
        var memberConfig = ServerConfig.Declare(scope, scope.Args, SentinelConfigs.AddReplication);
        var sentinelConfig = SentinelConfigs.OfSentinels(scope);
        var memberSet = Members(scope, memberConfig);
        var sentinelSet = Sentinels(scope, sentinelConfig);
        var drainArgs = SentinelActions.Args(scope);
        drainArgs.AllowDataLoss = Inputs.Optional(scope.AllowDataLoss);
        var drain = new Drain(scope.ChildName("drain"), drainArgs, scope.ProtectedChild(scope.Credentials.Secret));

        var memberLists = SentinelConfigs.DeclareMemberLists(scope, drain);
        var sentinelNames = SentinelServices.SentinelNames(scope);
        Resource[] neededByAll = [account, memberLists, sentinelNames, scope.Credentials.Secret];
        var exports = scope.Data.Exports(
            scope, scope.LabelsOf("volume"), scope.Name, scope.MemberPods);
        Resource[] neededByMembers = [memberConfig.Files, .. exports, .. neededByAll];

        scope.Inventory.Costs.AddShards(count: 1, scope.Args);
        var settings = ServerConfig.CheckOf(scope, scope.Args);
        var dataCheck = DataCheck.Create("data-check", [memberSet], settings, [drain, .. neededByMembers]);
        var memberNames = ServiceBuilder.DeclareNodes(
            scope, scope.Selector, scope.Args.SentinelService.IpFamilyPolicy, scope.Credentials.Ports.ServicePorts());
        var members = memberSet.Declare(drain, [dataCheck, memberNames, .. neededByMembers]);
        // The Sentinels depend on the members, so that a refusal of the data check leaves both unchanged.
        var sentinels = sentinelSet.Declare(drain, [sentinelConfig.Files, members, .. neededByAll]);

        var rollout = Rollout.Create(
            scope, "rollout", dataCheck, [memberSet, sentinelSet], [members, sentinels], MovedPods.Servers,
            scope.Args.Pool?.NextPace());
        scope.Args.Pool?.Rollouts.Add(rollout);
        var topologyArgs = SentinelActions.Args(scope);
        topologyArgs.Workloads = ServerSet.Digests([memberSet, sentinelSet]);
        return new Topology(scope.ChildName("topology"), topologyArgs, scope.Child(rollout));
    }

    private static ServerSet Members(RedisSentinelScope scope, VersionedConfig config)
    {
        var args = scope.Args;
        var selector = scope.Selector;
        var pod = AgentPod.ForRedis(scope, args, ServerKind.Member) with
        {
            Set = (scope.SetName, scope.Domain),
            Env = [MasterName(scope)],
        };
        var server = ServerContainer.Create(args, pod.Resources, scope.Data);
        var placement = scope.PlacementOf(selector) with { RequirableKeys = scope.RequirableKeys?.Members };
        var spec = pod.Spec(args.GraceSeconds, placement, config, server, scope.Data);
        spec.Volumes.Add(scope.Credentials.VolumeForServer(SystemUser.Admin, SystemUser.Replica));
        var podLabels = Labels.ForPods(selector);
        if (args.Pool is { } pool)
            podLabels[Labels.Ring] = pool.Ring;
        var template = PodBuilder.Template(args, podLabels, config.Annotations(), spec);
        return new ServerSet(scope, "member", scope.Name, selector, scope.MemberPods, template)
        {
            BudgetRole = "budget",
            Volumes = [scope.Data],
            Persists = !scope.Args.Server.Persistence.IsNone,
            HasReplicas = scope.Args.Members > 1,
        };
    }

    private static ServerSet Sentinels(RedisSentinelScope scope, VersionedConfig config)
    {
        var args = scope.Args;
        var selector = scope.SentinelSelector;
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
        var pod = new AgentPod(scope, args.EffectiveSentinelResources, ServerKind.Sentinel)
        {
            Set = (scope.SetName, scope.SentinelDomain),
            Env = [MasterName(scope), id],
        };
        var placement = scope.PlacementOf(selector) with { RequirableKeys = scope.RequirableKeys?.Sentinels };
        var spec = pod.Spec(SentinelDefaults.SentinelGraceSeconds, placement, config, sentinel);
        spec.Volumes.Add(scope.Credentials.VolumeForSentinel(SystemUser.Admin, SystemUser.Sentinel));
        var template = PodBuilder.Template(args, Labels.ForPods(selector), config.Annotations(), spec);
        return new ServerSet(scope, "sentinel", scope.SentinelName, selector, scope.SentinelPods, template)
        {
            NodesName = scope.SentinelNodesName,
        };
    }

    private static EnvVarArgs MasterName(RedisSentinelScope scope) =>
        new() { Name = PodLayout.MasterName, Value = scope.Namespace.Apply(_ => scope.MasterName) };
}
