using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>What a takeover needs to know of a pod.</summary>
public sealed record PodInfo(string Name, IReadOnlyDictionary<string, string> Labels)
{
    public string? Uid { get; init; }

    public ObjectOwner? Owner { get; init; }

    /// <summary>The kind and the name of the pod's workload. A pod without an owner is its own workload.</summary>
    public (string Kind, string Name) Workload =>
        Owner is null ? (Kinds.Pod, Name) : PodWorkload.FromOwner(Owner.Kind, Owner.Name, Labels);

    public IReadOnlyList<ContainerInfo> Containers { get; init; } = [];

    /// <summary>The names of the PVCs that the pod mounts.</summary>
    public IReadOnlyList<string> Pvcs { get; init; } = [];

    /// <summary>Whether a takeover keeps all containers from starting.</summary>
    public bool IsStopped { get; init; }

    /// <summary>Whether all containers pass their readiness probes.</summary>
    public bool IsReady { get; init; }

    /// <summary>Whether the kubelet reports no running container.</summary>
    public bool IsDown { get; init; }

    /// <summary>Whether its containers have ended and won't be started again.</summary>
    public bool HasEnded { get; init; }

    public IReadOnlyList<string> Ips { get; init; } = [];

    /// <summary>The first label of its DNS name; null if it has no DNS name of its own.</summary>
    public string? Hostname { get; init; }

    /// <summary>The second label of its DNS name, which is the name of a headless Service.</summary>
    public string? Subdomain { get; init; }

    /// <summary>The names of its containers.</summary>
    public IReadOnlyList<string> ContainerNames { get; init; } = [];

    /// <summary>The ports of all its containers. They have no target.</summary>
    public IReadOnlyList<ServicePort> Ports { get; init; } = [];

    /// <summary>Whether Kubernetes restarts one of its containers when a port is closed.</summary>
    public bool HasTcpLivenessProbe { get; init; }

    /// <summary>The names of the Secrets in its variables and volumes.</summary>
    public IReadOnlyList<string> Secrets { get; init; } = [];

    /// <summary>The Secrets with passwords and certificates, if it is a pod of RedisInfra.</summary>
    public IReadOnlyList<MountedSecret> AccessSecrets { get; init; } = [];

    /// <summary>Whether its name, its labels or the names of its containers say that it is a proxy.</summary>
    public bool IsProxy => SoundsLikeProxy(Name) || HasProxyLabel || HasOnlyProxyContainers;

    internal bool IsManagedByUs => Labels.GetValueOrDefault(CommonLabels.ManagedBy) == CommonLabels.Manager;

    private bool HasProxyLabel =>
        SoundsLikeProxy(AppLabel("name"))
        || SoundsLikeProxy(AppLabel("component"))
        || SoundsLikeProxy(Labels.GetValueOrDefault("app"));

    /// <summary>One such container isn't enough: a service mesh adds "istio-proxy" to server pods, too.</summary>
    private bool HasOnlyProxyContainers => ContainerNames.Count > 0 && ContainerNames.All(SoundsLikeProxy);

    /// <summary>The container that listens at a port; null if that isn't known.</summary>
    internal ContainerInfo? ContainerAt(int port) => Containers is [var only]
        ? only
        : Containers.FirstOrDefault(container => container.Ports.Any(declared => declared.Number == port));

    /// <summary>One of the recommended labels, app.kubernetes.io/NAME.</summary>
    internal string? AppLabel(string name) => Labels.GetValueOrDefault($"app.kubernetes.io/{name}");

    private static bool SoundsLikeProxy(string? name) =>
        name is not null && (name.Contains("proxy") || name.Contains("nutcracker"));
}

/// <summary>What a takeover needs to know of a container in order to stop it.</summary>
/// <param name="Ports">The declared ports. They have no target.</param>
/// <param name="MountPaths">The folders at which volumes are mounted. Their files outlive the container.</param>
public sealed record ContainerInfo(string Image, IReadOnlyList<ServicePort> Ports, IReadOnlyList<string> MountPaths)
{
    public bool IsOnVolume(string folder) =>
        MountPaths.Any(path => $"{folder}/".StartsWith($"{path.TrimEnd('/')}/", StringComparison.Ordinal));
}

/// <summary>The first owner of a Kubernetes object, such as the StatefulSet of a pod.</summary>
public sealed record ObjectOwner(string Kind, string Name, string? Uid = null);
