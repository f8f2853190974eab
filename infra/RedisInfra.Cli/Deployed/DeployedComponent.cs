using System.Text.Json.Nodes;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Health;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deployed;

/// <summary>
/// A deployment in a stack's state, or in its record: a component of RedisInfra that isn't nested in another.
/// </summary>
internal sealed class DeployedComponent
{
    public const string PreflightType = "redisinfra:index:Preflight";

    private const string StandaloneType = "redisinfra:index:RedisStandalone";
    private const string ZookeeperType = "redisinfra:index:ZookeeperEnsemble";
    private const string SentinelType = "redisinfra:index:RedisSentinel";
    private const string ProxiesType = "redisinfra:index:TwemproxyDeployment";
    private const string StatefulSetType = "redisinfra:index:RedisStatefulSet";
    private const string TopologyType = "redisinfra:index:Topology";
    private const string DrainType = "redisinfra:index:Drain";

    private static readonly string[] s_componentTypes =
    [
        StandaloneType, "redisinfra:index:RedisCluster", SentinelType, "redisinfra:index:TwemproxyPool", ZookeeperType,
        StatefulSetType, ProxiesType,
    ];

    private static readonly string[] s_workloadTypes =
        ["kubernetes:apps/v1:StatefulSet", "kubernetes:apps/v1:Deployment"];

    private readonly StateResource _component;
    private readonly ILookup<string, StateResource> _byParent;

    /// <summary>All resources below the component, including the resources of nested components.</summary>
    private readonly List<StateResource> _resources;

    private DeployedComponent(StateResource component, ILookup<string, StateResource> byParent)
    {
        _component = component;
        _byParent = byParent;
        _resources = [.. Below(component)];
        var preflight = byParent[component.Urn].FirstOrDefault(child => child.Type == PreflightType);
        Name = (preflight?.Inputs["kubernetes"]?["deployment"] as JsonValue)?.ToString() ?? component.Name;
        Location = ReadLocation(preflight);
        Declaration = FormatError is null ? ReadDeclaration(preflight) : null;
    }

    /// <summary>Why this version can't read one of the resources; null if it can read all of them.</summary>
    public Diagnostic? FormatError => _resources.Find(resource => resource.FormatError is not null)?.FormatError;

    /// <summary>The name in Kubernetes, which other deployments of the stack may have, too.</summary>
    public string Name { get; }

    /// <summary>The Pulumi name, which is the key in a stack file. Previews show this name.</summary>
    public string ResourceName => _component.Name;

    /// <summary>
    /// The prefix that tells deployments with the same name apart: "NAMESPACE/", or "PULUMI-NAME/" if their namespaces
    /// have the same name, too. It is empty if the name is unique.
    /// </summary>
    public string Qualifier { get; private set; } = "";

    /// <summary>
    /// The name for messages and commands. Agents and the provider print commands without a qualifier, so a shared name
    /// alone must select no deployment, even if it is the Pulumi name of one.
    /// </summary>
    public string QualifiedName => Qualifier + Name;

    /// <summary>Null until the preflight of the first update has passed.</summary>
    public PodLocation? Location { get; }

    /// <summary>The objects, each as Pulumi has applied it. Null until the first preflight has passed.</summary>
    public Declaration? Declaration { get; }

    /// <summary>
    /// Whether its servers know nothing of other servers: a standalone server, or a RedisStatefulSet.
    /// </summary>
    public bool HasIndependentServers => _component.Type is StandaloneType or StatefulSetType;

    public bool HasRedisServers => _component.Type is not (ZookeeperType or ProxiesType);

    public bool IsZookeeper => _component.Type == ZookeeperType;

    public bool IsProtected => _component.IsProtected;

    /// <summary>Whether it was read from its record in Kubernetes, which lacks the objects' manifests.</summary>
    public bool IsFromRecord { get; private init; }

    /// <summary>Whether it was read from a record that an update has begun to change, and hasn't completed.</summary>
    public bool HasIncompleteRecord { get; private init; }

    /// <summary>Whether an update has scaled all workloads to zero. A stop that was refused doesn't count.</summary>
    public bool IsStopped => Declaration is { IsStopped: true } && !HasIncompleteRecord
        && _resources.Where(resource => s_workloadTypes.Contains(resource.Type))
            .All(workload => $"{workload.Inputs["spec"]?["replicas"]}" == "0");

    /// <summary>Whether the first update has come far enough that the state names the servers.</summary>
    public bool IsCreated => HasServers(_component);

    /// <summary>The names of shards with replicas whose servers the state doesn't name yet.</summary>
    public IEnumerable<string> UnfinishedParts =>
        _resources.Where(resource => resource.Type == SentinelType && !HasServers(resource))
            .Select(part => part.Name);

    /// <summary>Whether an update has begun to add or remove servers, and hasn't reached its Topology.</summary>
    public bool HasUnfinishedResize => Topologies.Any(IsBehindItsDrain);

    public IEnumerable<DeployedBackups> Backups => _resources.Select(DeployedBackups.From).OfType<DeployedBackups>();

    public IEnumerable<DeployedRestore> Restores => _resources.Select(DeployedRestore.From).OfType<DeployedRestore>();

    private IEnumerable<StateResource> Topologies => _resources.Where(resource => resource.Type == TopologyType);

    public static IReadOnlyList<DeployedComponent> AllIn(IReadOnlyCollection<StateResource> resources)
    {
        var byParent = resources.ToLookup(resource => resource.Parent);
        var components = resources.Where(IsComponent).ToList();
        var urns = components.Select(component => component.Urn).ToHashSet();
        var topLevel = components.Where(component => !urns.Contains(component.Parent));
        var deployments = topLevel.Select(component => new DeployedComponent(component, byParent)).ToList();
        foreach (var sameName in deployments.GroupBy(deployment => deployment.Name).Where(group => group.Count() > 1))
        {
            var namespaces = sameName.Select(deployment => deployment.Location?.Namespace).OfType<string>();
            var namespacesDiffer = namespaces.Distinct().Count() == sameName.Count();
            foreach (var deployment in sameName)
            {
                var prefix = namespacesDiffer ? deployment.Location!.Namespace : deployment.ResourceName;
                deployment.Qualifier = $"{prefix}/";
            }
        }

        return deployments;
    }

    /// <param name="resources">The recorded resources, all as children of the component.</param>
    public static DeployedComponent FromRecord(
        StateResource component, IEnumerable<StateResource> resources, bool isComplete) =>
        new(component, resources.ToLookup(resource => resource.Parent))
        {
            IsFromRecord = true,
            HasIncompleteRecord = !isComplete,
        };

    public bool Owns(StateResource resource) => _resources.Contains(resource);

    /// <summary>Refuses a command that needs running servers if the deployment is stopped.</summary>
    /// <exception cref="DiagnosticException">The deployment is stopped.</exception>
    public void RequireStarted()
    {
        if (IsStopped)
            throw new DiagnosticException(StopErrors.Stopped.At(QualifiedName));
    }

    /// <summary>The topologies, with their passwords unless these are encrypted.</summary>
    public IReadOnlyList<TopologyLogin> ReadLogins() =>
    [
        .. Topologies.Select(topology => ReadLogin(topology) with
        {
            GrownCluster = FindGrownCluster(topology),
            PasswordSecret = IsZookeeper ? null : $"{Name}-{PodLayout.Access}",
        }),
    ];

    /// <summary>The "host:port" for clients, or one for each pool; empty while the state has no outputs.</summary>
    public IReadOnlyList<string> ReadEndpoints()
    {
        var endpoints = _component.Outputs["endpoints"] is JsonObject byPool
            ? byPool.Select(pool => pool.Value)
            : [_component.Outputs["endpoint"]];
        return [.. endpoints.OfType<JsonValue>().Select(endpoint => endpoint.ToString())];
    }

    /// <summary>The deployment's takeover; null if none is declared.</summary>
    public DeployedTakeover? FindTakeover() =>
        _resources.Select(part => DeployedTakeover.From(part, Location)).OfType<DeployedTakeover>().FirstOrDefault();

    private static bool IsComponent(StateResource resource) => s_componentTypes.Contains(resource.Type);

    private IEnumerable<StateResource> Below(StateResource parent) =>
        _byParent[parent.Urn].SelectMany(child => Below(child).Prepend(child));

    private bool HasServers(StateResource component)
    {
        var types = _byParent[component.Urn].Select(child => child.Type);
        var hasTopology = component.Type is not (StandaloneType or ProxiesType);
        if (hasTopology)
            return types.Contains(TopologyType);
        return IsFromRecord || types.Intersect(s_workloadTypes).Any();
    }

    /// <summary>An update gives the new servers to NAME-drain before the pods, and to NAME-topology after.</summary>
    private bool IsBehindItsDrain(StateResource topology) =>
        FindDrain(topology) is { } drain && !ServersOf(drain).ToHashSet().SetEquals(ServersOf(topology));

    private ClusterSpec? FindGrownCluster(StateResource topology)
    {
        if (FindDrain(topology) is not { } drain || ReadLogin(drain).Spec is not ClusterSpec declared)
            return null;
        return declared.Pods.Except(ServersOf(topology)).Any() ? declared : null;
    }

    private StateResource? FindDrain(StateResource topology)
    {
        var drainName = $"{topology.Name[..(topology.Name.LastIndexOf('-') + 1)]}drain";
        return _byParent[topology.Parent].FirstOrDefault(
            sibling => sibling.Type == DrainType && sibling.Name == drainName);
    }

    private static IEnumerable<string> ServersOf(StateResource resource) => ReadLogin(resource).Spec switch
    {
        ClusterSpec cluster => cluster.Pods,
        DeclaredSet set => set.Pods,
        PoolSpec pool => pool.Pods,
        EnsembleSpec ensemble => ensemble.Pods,
        _ => throw new ArgumentOutOfRangeException(nameof(resource)),
    };

    /// <summary>The preflight may lack the cluster identity and the CA, so other children supply them.</summary>
    private PodLocation? ReadLocation(StateResource? preflight)
    {
        if (PodLocation.Read(preflight?.Inputs["kubernetes"]) is not { } location)
            return null;
        var others = _byParent[_component.Urn].Select(child => PodLocation.Read(child.Inputs["kubernetes"])).ToList();
        return location with
        {
            Identity = location.Identity ?? others.Select(other => other?.Identity).OfType<string>().FirstOrDefault(),
            CaSecret = location.CaSecret ?? others.Select(other => other?.CaSecret).OfType<string>().FirstOrDefault(),
        };
    }

    private Declaration? ReadDeclaration(StateResource? preflight)
    {
        if (preflight?.Inputs[Declaration.InputName] is not JsonObject json)
            return null;
        var objects = _resources.Where(resource => resource.Type.StartsWith("kubernetes:", StringComparison.Ordinal))
            .ToLookup(resource => $"{resource.Type.Split(':')[^1]} {MetadataOf(resource, "name")}");
        var declaration = SpecJson.Read<Declaration>(json);
        var declared = declaration.Objects
            .Select(item => item with { Applied = ReadApplied(objects[$"{item.Kind} {item.Name}"].FirstOrDefault()) });
        return declaration with { Objects = [.. declared] };
    }

    /// <summary>Null unless the outputs are an answer of the API server. A killed run may leave less.</summary>
    private static AppliedObject? ReadApplied(StateResource? resource)
    {
        if (resource is null || MetadataOf(resource, "uid") is null)
            return null;
        var fields = resource.Inputs.Where(input => IsComparable(input.Key, resource.Outputs))
            .Select(input => KeyValuePair.Create(input.Key, input.Value?.DeepClone()));
        return new AppliedObject(new JsonObject(fields), resource.Outputs);
    }

    private static bool IsComparable(string input, JsonObject outputs) => input switch
    {
        // The items of a list have no apiVersion and kind, and the status isn't declared.
        "apiVersion" or "kind" or "status" => false,
        // The API server stores stringData as data, so the comparison needs that output.
        "stringData" => outputs["data"] is not null,
        // Inputs that begin with two underscores are Pulumi's own, and no fields of the object.
        _ => !input.StartsWith("__", StringComparison.Ordinal),
    };

    private static string? MetadataOf(StateResource resource, string field) =>
        ((resource.Outputs["metadata"] as JsonObject)?[field] as JsonValue)?.ToString();

    private static TopologyLogin ReadLogin(StateResource topology)
    {
        var inputs = topology.Inputs;
        var spec = ReadSpec<ClusterSpec>(inputs) ?? ReadSpec<DeclaredSet>(inputs) ?? ReadSpec<PoolSpec>(inputs)
            ?? ReadSpec<EnsembleSpec>(inputs)
            ?? throw new InvalidOperationException($"The kind of the topology {topology.Name} isn't known.");
        var password = (string?)(inputs["password"] as JsonValue);
        var access = new ClusterAccess { User = (string?)inputs["username"], Password = password };
        return new TopologyLogin(spec, access, PodLocation.Read(inputs["kubernetes"])?.CaSecret);
    }

    /// <summary>The spec with complete hosts; null if the topology is of another kind.</summary>
    private static object? ReadSpec<TSpec>(JsonObject inputs) where TSpec : ITopologySpec<TSpec>
    {
        if ((string?)inputs["kind"] != TSpec.Kind)
            return null;
        return SpecJson.Read<TSpec>(inputs[SpecJson.InputName]).WithDomain(SpecJson.Read<string>(inputs["domain"]));
    }
}
