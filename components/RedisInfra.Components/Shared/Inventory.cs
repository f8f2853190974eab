using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using Pulumi.Kubernetes.Types.Inputs.Policy.V1;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>
/// Collects the Kubernetes objects of a component and of its nested components while they are declared, so that no
/// component needs a list of its objects.
/// </summary>
/// <remarks>
/// The preflight gets the result as an input, and all objects depend on the preflight. So the inventory must never read
/// a value that comes from another child of the component: it would wait for ever.
/// </remarks>
internal sealed class Inventory
{
    private static readonly ConditionalWeakTable<Resource, Inventory> s_byComponent = [];

    private readonly List<ResourceTransformationArgs> _children = [];
    private readonly List<DeclaredObject> _providerObjects = [];
    private readonly List<string> _restores = [];
    private readonly SortedSet<string> _groups = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _sizes = [];
    private readonly TaskCompletionSource<string?> _namespace = new();

    private Inventory(Resource topComponent)
    {
        Owners = Output.Create(ReadOwnersAsync(topComponent));
        Declaration = Output.Create(ReadAsync());
        Footprint = Output.Create(ReadFootprintAsync());
    }

    /// <summary>The objects. The value arrives after <see cref="Complete"/>, and depends on no resource.</summary>
    public Output<Declaration> Declaration { get; }

    /// <summary>The resource of each object. The value arrives after <see cref="Complete"/>.</summary>
    public Output<IReadOnlyDictionary<string, Owner>> Owners { get; }

    /// <summary>
    /// What the component costs and holds. The value arrives after <see cref="Complete"/>. It is always known, but some
    /// of its amounts may be missing.
    /// </summary>
    public Output<Footprint> Footprint { get; }

    /// <summary>The parts of the footprint that aren't in the workloads.</summary>
    public FootprintBuilder Costs { get; } = new();

    /// <summary>Which pods stand in for each other. It is set with the preflight.</summary>
    public Redundancy? Redundancy { get; set; }

    /// <summary>Whether clients can only connect with TLS. It is set with the preflight.</summary>
    public bool RequiresTls { get; set; }

    /// <inheritdoc cref="Declaration.HasClosedMetrics"/>
    public bool HasClosedMetrics { get; set; }

    /// <summary>Whether the component is stopped. It is set with the preflight.</summary>
    public bool IsStopped { get; set; }

    /// <inheritdoc cref="Declaration.StartTimeout"/>
    public TimeSpan? StartTimeout { get; set; }

    /// <summary>The arguments of the Redis servers, one for each pool. They are set with the preflight.</summary>
    public IReadOnlyList<IRedisServer> Servers { get; set; } = [];

    public static Inventory For(Resource topComponent) => s_byComponent.GetValue(topComponent, top => new(top));

    /// <summary>Records a child. It is registered as a transformation, but changes nothing.</summary>
    public ResourceTransformationResult? Add(ResourceTransformationArgs child)
    {
        _children.Add(child);
        return null;
    }

    /// <summary>Adds an object that a resource of our provider creates.</summary>
    public void Add(DeclaredObject declared) => _providerObjects.Add(declared);

    /// <summary>Adds the name that the record of a restore would have.</summary>
    public void AddRestore(string name) => _restores.Add(name);

    /// <summary>Adds one of the <see cref="Declaration.Groups"/>.</summary>
    public void AddGroup(string name) => _groups.Add(name);

    /// <summary>Sets the size of a StatefulSet. Its input comes from a drain, so it must not be read here.</summary>
    public void SetSize(string statefulSet, int pods) => _sizes[statefulSet] = pods;

    /// <summary>Says that all children are declared.</summary>
    public void Complete(Output<string> @namespace) => _ = CompleteAsync(@namespace);

    /// <summary>
    /// Runs an action when Pulumi has registered all children that are declared so far, and never after a refusal.
    /// </summary>
    /// <seealso cref="FailedDependencies"/>
    public void AfterChildren(Action action) =>
        _ = Output.All(_children.Select(child => child.Resource.Urn).ToArray()).Apply(_ =>
        {
            action();
            return true;
        });

    private async Task CompleteAsync(Output<string> @namespace)
    {
        try
        {
            _namespace.SetResult(await Inputs.KnownAsync<string>(@namespace).ConfigureAwait(false));
        }
        catch (Exception refusal)
        {
            _namespace.SetException(refusal);
        }
    }

    private async Task<Declaration> ReadAsync()
    {
        var ownNamespace = await _namespace.Task.ConfigureAwait(false);
        var objects = new List<DeclaredObject>(_providerObjects);
        foreach (var child in _children)
        {
            // A Service that the deployment only keeps for its successor may lead anywhere.
            if (child.Options.IgnoreChanges.Contains("spec"))
                continue;
            foreach (var id in await IdsOfAsync(child).ConfigureAwait(false) ?? [])
            {
                var isElsewhere = id.Namespace.Length > 0 && id.Namespace != ownNamespace;
                var declared = new DeclaredObject(id.Kind, id.Name) { Namespace = isElsewhere ? id.Namespace : null };
                objects.Add(await WithSelectorAndSizeAsync(declared, child).ConfigureAwait(false));
            }
        }

        var sorted = objects.OrderBy(declared => $"{declared}", StringComparer.Ordinal);
        return new Declaration([.. sorted])
        {
            Redundancy = Redundancy,
            RequiresTls = RequiresTls,
            HasClosedMetrics = HasClosedMetrics,
            Restores = _restores is [] ? null : _restores,
            Groups = _groups.Count == 0 ? null : [.. _groups],
            IsStopped = IsStopped,
            StartTimeout = StartTimeout,
            UnsupportedDirectives = await ReadUnsupportedDirectivesAsync().ConfigureAwait(false),
            StoppedPvcs = IsStopped ? [.. Costs.PvcNames] : null,
        };
    }

    private async Task<IReadOnlyDictionary<string, Owner>> ReadOwnersAsync(Resource topComponent)
    {
        await _namespace.Task.ConfigureAwait(false);
        var owners = new SortedDictionary<string, Owner>(StringComparer.Ordinal);
        foreach (var child in _children)
        {
            var ids = await IdsOfAsync(child).ConfigureAwait(false);
            foreach (var (name, owner) in ChildOwners.Of(child, topComponent, ids))
                owners[name] = owner;
        }

        return owners;
    }

    private async Task<IReadOnlyList<string>?> ReadUnsupportedDirectivesAsync()
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var server in Servers)
        {
            var declared = await Inputs.KnownAsync(server.Args.UnsupportedConfig).ConfigureAwait(false);
            names.UnionWith(declared?.Keys ?? []);
        }

        return names.Count == 0 ? null : [.. names];
    }

    private async Task<Footprint> ReadFootprintAsync()
    {
        await _namespace.Task.ConfigureAwait(false);
        // Only NFS exports have PVCs that are children. StatefulSets and our provider create all other PVCs.
        var nfsVolumes = _children.Count(child => child.Args is PersistentVolumeClaimArgs);
        var totals = Totals.Zero with { NfsVolumes = nfsVolumes };
        foreach (var workload in _children.Select(child => child.Args))
        {
            if (await PodOfAsync(workload).ConfigureAwait(false) is not { } pod)
                continue;
            var pods = await ReplicasOfAsync(workload).ConfigureAwait(false) ?? 1;
            totals = totals.Plus(await PodCost.ReadAsync(pod, pods).ConfigureAwait(false));
        }

        return await Costs.BuildAsync(totals).ConfigureAwait(false);
    }

    /// <summary>The spec of a workload's pods; null for any other object.</summary>
    private static async Task<PodSpecArgs?> PodOfAsync(ResourceArgs args)
    {
        var pod = args switch
        {
            StatefulSetArgs { Spec: { } spec } => spec.Apply(known => PodOf(known.Template)),
            DeploymentArgs { Spec: { } spec } => spec.Apply(known => PodOf(known.Template)),
            _ => null,
        };
        return pod is null ? null : await Inputs.KnownAsync<PodSpecArgs>(pod).ConfigureAwait(false);

        static Output<PodSpecArgs> PodOf(Input<PodTemplateSpecArgs> template) => template.Apply(known => known.Spec!);
    }

    /// <summary>Null for a child without objects. An object whose name isn't known yet doesn't exist yet.</summary>
    private static async Task<ImmutableArray<ObjectId>?> IdsOfAsync(ResourceTransformationArgs child)
    {
        if (DeclaredObjects.ObjectsOf(child.Resource, child.Args) is not { } ids)
            return null;
        return await Inputs.KnownValueAsync<ImmutableArray<ObjectId>>(ids).ConfigureAwait(false) ?? [];
    }

    private async Task<DeclaredObject> WithSelectorAndSizeAsync(
        DeclaredObject declared, ResourceTransformationArgs child)
    {
        var labels = child.Args switch
        {
            StatefulSetArgs { Spec: { } spec } => spec.Apply(known => LabelsOf(known.Selector)),
            DeploymentArgs { Spec: { } spec } => spec.Apply(known => LabelsOf(known.Selector)),
            PodDisruptionBudgetArgs { Spec: { } spec } => spec.Apply(known => LabelsOf(known.Selector!)),
            ServiceArgs { Spec: { } spec } => spec.Apply(known => known.Selector.ToOutput()),
            _ => null,
        };
        if (labels is null)
            return declared;

        var selector = await Inputs.KnownAsync<ImmutableDictionary<string, string>>(labels).ConfigureAwait(false);
        var isScaledByOthers = child.Options.IgnoreChanges.Contains("spec.replicas");
        return declared with
        {
            Selector = selector?.ToImmutableSortedDictionary(StringComparer.Ordinal),
            Replicas = isScaledByOthers ? null : await ReplicasOfAsync(child.Args).ConfigureAwait(false),
            LoadBalancer = await LoadBalancerOfAsync(child.Args).ConfigureAwait(false),
        };
    }

    private static async Task<DeclaredLoadBalancer?> LoadBalancerOfAsync(ResourceArgs args)
    {
        if (args is not ServiceArgs { Spec: { } spec, Metadata: { } metadata })
            return null;
        var type = spec.Apply(known => known.Type?.Apply(union => $"{union.Value}") ?? Output.Create(""));
        if (await Inputs.KnownAsync<string>(type).ConfigureAwait(false) != nameof(RedisServiceType.LoadBalancer))
            return null;

        var declared = Output.Tuple(PodDigest.Compute(args), metadata.Apply(known => known.Annotations.ToOutput()))
            .Apply(values => new DeclaredLoadBalancer(values.Item1, [.. values.Item2.Keys.Order()]));
        return await Inputs.KnownAsync<DeclaredLoadBalancer>(declared).ConfigureAwait(false);
    }

    private async Task<int?> ReplicasOfAsync(ResourceArgs args)
    {
        if (args is StatefulSetArgs { Metadata: { } metadata })
        {
            var name = metadata.Apply(known => Inputs.Text(known.Name));
            if (_sizes.TryGetValue(await Inputs.KnownAsync<string>(name).ConfigureAwait(false) ?? "", out var size))
                return IsStopped ? 0 : size;
        }

        var replicas = args switch
        {
            StatefulSetArgs { Spec: { } spec } => spec.Apply(known => known.Replicas ?? 1),
            DeploymentArgs { Spec: { } spec } => spec.Apply(known => known.Replicas ?? 1),
            _ => null,
        };
        return replicas is null ? null : await Inputs.KnownValueAsync<int>(replicas).ConfigureAwait(false);
    }

    private static Output<ImmutableDictionary<string, string>> LabelsOf(Input<LabelSelectorArgs> selector) =>
        selector.Apply(known => known.MatchLabels.ToOutput());
}
