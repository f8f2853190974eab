using System.Collections.Immutable;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;

namespace RedisInfra.Provider.Shared;

/// <summary>The input <c>kubernetes</c>: the cluster and the namespace of the members' pods and PVCs.</summary>
/// <param name="Namespace">Their namespace.</param>
/// <param name="Context">The context of the kubeconfig; null for its current one.</param>
/// <param name="Kubeconfig">The kubeconfig's path or text; null for kubectl's default.</param>
/// <param name="PvcSelector">The label selector of the members' PVCs; null when they have none.</param>
/// <param name="KeepsPvcs">Whether the PVCs are kept when the deployment is deleted or members leave.</param>
internal sealed record KubernetesSettings(
    string Namespace, string? Context, string? Kubeconfig, string? PvcSelector, bool KeepsPvcs)
{
    /// <summary>The name of the deployment; null for a resource that a program declares by itself.</summary>
    public string? Deployment { get; init; }

    /// <inheritdoc cref="Components.KubernetesTargetArgs.Group"/>
    public string? Group { get => field ?? Deployment; init; }

    /// <summary>The user's labels for all objects. Nothing is ever selected or recognized by these labels.</summary>
    public ImmutableDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The Secret with the members' CA; null without TLS.</summary>
    public string? CaSecret { get; init; }

    /// <summary>
    /// The identity that the cluster must have; null accepts any cluster. It isn't an input, but is set for each
    /// connection.
    /// </summary>
    public string? Identity { get; init; }

    /// <summary>The cluster and the namespace.</summary>
    public KubeTarget Target => new(Kubeconfig, Context, Namespace) { Identity = Identity };

    /// <summary>The address of the deployment's object with this role, which is the last part of its name.</summary>
    public KubeObjectRef AddressOf(string kind, string role) => new("v1", kind, Namespace, $"{Deployment}-{role}");

    /// <summary>The settings in the inputs or outputs of a resource; null if it has none, or they aren't known yet.
    /// </summary>
    public static KubernetesSettings? In(PropertyBag bag)
    {
        if (bag.Find("kubernetes") is not { } value || !value.TryGetMap(out var map))
            return null;
        string[] location = ["namespace", "context", "kubeconfig"];
        if (location.Any(name => map.Find(name) is { IsComputed: true }))
            return null;

        return new KubernetesSettings(
            map.Text("namespace") ?? "", map.Text("context"), map.Text("kubeconfig"), map.Text("claimSelector"),
            KeepsPvcs: map.Text("claimPolicy") != "delete")
        {
            Deployment = map.Text("deployment"),
            Group = map.Text("group"),
            Labels = map.ReadKnown<ImmutableDictionary<string, string>>("labels") ?? [],
            CaSecret = map.Text("caSecret"),
        };
    }

    /// <summary>The inputs of a resource without the user's labels, on which no plan depends.</summary>
    public static PropertyBag WithoutLabels(PropertyBag bag) =>
        bag.Find("kubernetes") is { } value && value.TryGetMap(out var map)
            ? bag.SetItem("kubernetes", new(map.Remove("labels")))
            : bag;

    /// <summary>
    /// Settings that reach pods whether they still have the TLS setup of <paramref name="before"/> or already have the
    /// declared setup. Settings with a CA also reach servers without TLS.
    /// </summary>
    public KubernetesSettings WithTlsOf(KubernetesSettings? before) =>
        this with { CaSecret = before?.CaSecret ?? CaSecret };

    /// <summary>The same Kubernetes cluster, with the namespace and the name of a predecessor.</summary>
    public KubernetesSettings For(Predecessor predecessor) =>
        this with { Namespace = predecessor.Namespace, Deployment = predecessor.Name };
}
