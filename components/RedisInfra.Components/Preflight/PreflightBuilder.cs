using System.Text.Json;
using Pulumi;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Takeover.Services;
using TolerationArgs = Pulumi.Kubernetes.Types.Inputs.Core.V1.TolerationArgs;

namespace RedisInfra.Components;

/// <summary>
/// Collects what a component needs of the Kubernetes cluster, and declares the preflight that checks these needs. A
/// parameter <c>argument</c> is the path of the component's argument that a refusal names.
/// </summary>
internal sealed class PreflightBuilder
{
    private readonly ComponentScope _scope;
    private readonly ComponentResourceOptions? _options;
    private readonly List<DeclaredGroup> _groups = [];

    /// <summary>Starts with the requirements that all components have.</summary>
    public PreflightBuilder(
        ComponentScope scope, Input<string> image, RedisMonitoringArgs? monitoring, ComponentResourceOptions? options)
    {
        _scope = scope;
        _options = options;
        var args = scope.Args;
        scope.Inventory.Servers = (args as RedisComponentArgs)?.Servers ?? [];
        Needs = new PreflightArgs
        {
            Subject = scope.Subject,
            Service = scope.Name,
            ClusterDomain = args.ClusterDomain,
            MonitoringNamespace = monitoring?.Namespace,
            Pods = $"{Labels.Instance}={scope.Name}",
            PodLabels = args.LabelsWith(args.Pod.Labels),
            IsNamespaceDeclared = IsNamespaceDeclared(args.Namespace ?? "", options),
            Immutable = { [ImmutableKeys.Name] = scope.Name, [ImmutableKeys.Namespace] = scope.Namespace },
        };
        Nfs = new NfsCheckBuilder(scope, Needs);
        Require(PublishedRoles.Role);
        AddImage("Agent.Image", args.Agent.Image);
        AddImage("Image", image);
        AddSelectors(scope.Selector);
        if (args.CreateNamespace)
        {
            Needs.CreatesNamespace = true;
            Require(PublishedRoles.Namespaces);
        }
    }

    public PreflightArgs Needs { get; }

    /// <summary>The NFS exports, which are tried right after the preflight.</summary>
    public NfsCheckBuilder Nfs { get; }

    /// <inheritdoc cref="Redundancy.SpreadsMasters"/>
    public bool SpreadsMasters { get; set; }

    /// <summary>Declares the preflight. All later children of the component wait for it.</summary>
    public void Declare()
    {
        if (Needs.Nfs is not null)
            Require(PublishedRoles.Volumes);
        if (_scope.Args is RedisTopologyArgs topology)
            AddJobs(topology);

        var tolerance = _scope.Args.Placement.FaultTolerance switch
        {
            RedisFaultTolerance.Zone => FaultTolerance.Zone,
            RedisFaultTolerance.Node => FaultTolerance.Node,
            _ => FaultTolerance.None,
        };
        _scope.Inventory.Redundancy = new(_scope.Name, tolerance, [.. _groups]) { SpreadsMasters = SpreadsMasters };
        if (_groups.Any(group => group.HasReplicas))
            Needs.Scheduling = ToNeed("pods", count: 1, _scope.Args.Pod, new(TopologyKey: "", IsEven: false));
        PreflightResources.DeclareFirst(_scope, Needs, Nfs, _options);
    }

    /// <summary>Adds pods that stand in for each other, so that their placement is judged.</summary>
    public void AddGroup(DeclaredGroup group) => _groups.Add(group);

    /// <summary>
    /// Adds the node port of the Service <paramref name="name"/>, and the class of its load balancer.
    /// </summary>
    public void AddService(string argument, RedisServiceArgs service, string name)
    {
        if (service.NodePort is { } port)
            AddNodePort($"{argument}.NodePort", port, name);
        if (service.Type == RedisServiceType.LoadBalancer)
            Needs.Immutable.Add(ImmutableKeys.LoadBalancerClassOf(name), service.LoadBalancerClass ?? "the default");
    }

    public void AddNodePort(string argument, int port, string service) =>
        Needs.NodePorts.Add(SpecJson.Write(new NodePortNeed(argument, port, service)));

    public void AddImage(string argument, Input<string> image) =>
        Needs.Images.Add(image.Apply(name => SpecJson.Write(new ImageNeed(argument, name ?? ""))));

    /// <summary>Adds the storage of Redis servers, and their folders if it is on NFS.</summary>
    /// <param name="server">The servers' arguments.</param>
    /// <param name="folders">The names of the servers' folders.</param>
    /// <param name="pool">See <see cref="NfsCheckBuilder.AddStorage"/>.</param>
    public void AddStorage(
        IRedisServer server, IEnumerable<string> folders, (string Name, IEnumerable<string> Groups)? pool = null)
    {
        var key = server.PoolName is { } name ? ImmutableKeys.StorageOf(name) : ImmutableKeys.Storage;
        AddStorage(server.Prefix, server.Args.Storage, key);
        Nfs.AddStorage(server.Prefix, server.Args.Storage, folders, server.Args.EffectiveResources, pool, key);
    }

    /// <summary>Adds the storage, which can't change later, and the storage class of its PVCs.</summary>
    /// <param name="prefix">The text before "Storage" in the argument's path.</param>
    /// <param name="storage">The storage.</param>
    /// <param name="key">The storage, as one of the <see cref="ImmutableKeys"/>.</param>
    public void AddStorage(string prefix, RedisStorage storage, string key = ImmutableKeys.Storage)
    {
        Needs.Immutable.Add(key, Format(storage));
        if (storage is not RedisStorage.Claims pvcs)
            return;

        var storageClass = Inputs.OrNull(pvcs.StorageClass?.ToOutput());
        var argument = $"{prefix}Storage.StorageClass";
        Needs.Claims.Add(storageClass.Apply(name => SpecJson.Write(new PvcNeed(argument, name))));
    }

    /// <summary>
    /// Adds the labels of the component's pods. No object of another owner may have or select these labels.
    /// </summary>
    public void AddSelectors(params Dictionary<string, string>[] selectors)
    {
        foreach (var selector in selectors)
            Needs.Selectors.Add(SpecJson.Write(selector));
    }

    public void AddStatefulSet(string name, int pods) => Needs.Sizes.Add(name, pods);

    /// <summary>Adds the number of nodes or zones without which some pods can't start.</summary>
    /// <param name="pods">The name of the pods in messages.</param>
    /// <param name="count">The number of pods.</param>
    /// <param name="placement">The rules that spread the pods.</param>
    public void AddPlacement(string pods, int count, Placement placement)
    {
        var pod = placement.Pod;
        if (placement.Args is { Spread: RedisSpread.Preferred, TopologySpread: [] })
            return;

        Needs.Places.AddRange(placement.RequiredSpreads.Apply(
            spreads => Output.All(spreads.Select(spread => ToNeed(pods, count, pod, spread)))));
    }

    /// <summary>Asks the preflight over which node labels the Sentinels of a set can be spread evenly.</summary>
    public void AddSentinels(int count, Placement placement)
    {
        if (placement.AllowsRequirableKeys)
            Needs.Sentinels = ToNeed("Sentinels", count, placement.Pod, new(Place.NodeLabel, IsEven: true));
    }

    /// <summary>Asks the same for the members of a shard, a Sentinel set or an ensemble.</summary>
    public void AddMembers(int count, Placement placement)
    {
        if (placement.AllowsRequirableKeys)
            Needs.Members = ToNeed("members", count, placement.Pod, new(Place.NodeLabel, IsEven: true));
    }

    /// <summary>Adds the Secret with the certificate, or the permissions for cert-manager, if declared.</summary>
    /// <param name="tls">The declared settings; null without TLS.</param>
    /// <param name="hosts">Names of a Service and of pods, without namespace and domain.</param>
    public void AddCertificate(RedisTlsArgs? tls, params IEnumerable<string> hosts)
    {
        if (tls is { PlainText: false })
            _scope.Inventory.RequiresTls = true;
        if (tls?.Issuer is not null)
            Require(PublishedRoles.Certificates);
        if (tls?.SecretName is not { } secret)
            return;

        var clusterDomain = _scope.Args.ClusterDomain.ToOutput();
        var need = Output.Tuple(secret.ToOutput(), _scope.Namespace, clusterDomain).Apply(values =>
        {
            var (secretName, ns, domain) = values;
            var names = hosts.Concat(_scope.Aliases).Select(host => AliasRoutes.ParseAlias(host, ns))
                .Select(host => $"{host.Name}.{host.Namespace}.svc.{domain}");
            return new CertificateNeed("Tls.SecretName", secretName, [.. names]);
        });
        Needs.Certificates.Add(need.Apply(certificate => SpecJson.Write(certificate)));
    }

    /// <summary>Adds the images and the NFS exports of backups and restores.</summary>
    private void AddJobs(RedisTopologyArgs args)
    {
        if (args.Backups is { } backups)
        {
            AddJob("Backups", backups, backups.To);
            Nfs.AddBackups(backups.To);
        }

        foreach (var server in args.Servers)
        {
            if (server.Args.Restore is { } restore)
                AddJob($"{server.Prefix}Restore", restore, restore.From);
        }
    }

    private void AddJob(string argument, RedisJobArgs job, RedisBackupTarget target)
    {
        AddImage($"{argument}.Image", job.Image);
        if (job is RedisRestoreArgs { ServerImage: { } image })
            AddImage($"{argument}.ServerImage", image);
        if (target is RedisBackupTarget.Nfs)
            Require(PublishedRoles.Volumes);
    }

    private void Require(params IEnumerable<AccessRule> rules)
    {
        foreach (var rule in rules)
            Needs.Rules.Add(SpecJson.Write(rule));
    }

    private static Output<JsonElement> ToNeed(string pods, int count, RedisPodArgs pod, RequiredSpread spread)
    {
        var nodeSelector = (pod.DeclaredNodeSelector ?? new()).ToOutput();
        var tolerations = Output.All(pod.Tolerations.Select(ToToleration));
        return Output.Tuple(spread.TopologyKey.ToOutput(), nodeSelector, tolerations)
            .Apply(values => SpecJson.Write(new SpreadNeed(pods, count, values.Item1)
            {
                IsEven = spread.IsEven,
                NodeSelector = values.Item2,
                Tolerations = values.Item3,
            }));
    }

    private static Output<PodToleration> ToToleration(TolerationArgs toleration)
    {
        var value = Inputs.OrNull(toleration.Value?.ToOutput());
        var effect = Inputs.OrNull(toleration.Effect?.ToOutput());
        return Output.Tuple(Inputs.Text(toleration.Key), value, effect)
            .Apply(values => new PodToleration(values.Item1, values.Item2, values.Item3));
    }

    /// <summary>The storage as the preflight records it. Other words would count as another storage.</summary>
    private static Input<string> Format(RedisStorage storage) => storage switch
    {
        RedisStorage.Claims => "claims",
        RedisStorage.Nfs { PvcName: { } pvc } nfs => Output.Format($"NFS {NfsExport.Location(nfs)} in PVC {pvc}"),
        RedisStorage.Nfs { ExportPerMember: false } nfs => NfsExport.Location(nfs).Apply(location => $"NFS {location}"),
        RedisStorage.Nfs nfs => NfsExport.Location(nfs).Apply(location => $"NFS {location}, an export each"),
        _ => "ephemeral",
    };

    /// <summary>
    /// Whether this program creates the namespace: its name is the output of a resource, or the component depends on a
    /// Namespace. In that case, previews know the name before the namespace exists.
    /// </summary>
    private static Output<bool> IsNamespaceDeclared(Input<string> name, ComponentResourceOptions? options)
    {
        var dependsOnNamespace = options is null ? Output.Create(false) : HasNamespace(options.DependsOn);
        var isOutputOfResource = Output.Create(Inputs.HasSourceAsync(name));
        return Output.Tuple(dependsOnNamespace, isOutputOfResource).Apply(facts => facts.Item1 || facts.Item2);
    }

    /// <summary>Compares URNs, because nothing else is known of a resource in a program in another language.</summary>
    private static Output<bool> HasNamespace(InputList<Resource> dependencies) => dependencies
        .Apply(resources => Output.All(resources.Select(resource => resource.Urn)))
        .Apply(urns => urns.Any(urn => urn.Contains("kubernetes:core/v1:Namespace::")));
}
