using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>An image.</summary>
/// <param name="Argument">The component's argument that has it.</param>
/// <param name="Name">Its name.</param>
internal sealed record ImageNeed(string Argument, string Name)
{
    /// <summary>Null when it isn't known yet.</summary>
    public static ImageNeed? Read(InputReader reader)
    {
        var argument = reader.Text("argument");
        return reader.Text("name") is { } name ? new(argument ?? "", name) : null;
    }
}

/// <summary>Claims of volumes.</summary>
/// <param name="Argument">The component's argument for the storage class.</param>
/// <param name="StorageClass">The class; null: the default one; "": volumes without a class.</param>
internal sealed record ClaimNeed(string Argument, string? StorageClass)
{
    /// <summary>Null when the class isn't known yet: that isn't the default one.</summary>
    public static ClaimNeed? Read(InputReader reader)
    {
        var argument = reader.Text("argument");
        var name = reader.Text("storageClass");
        return reader.IsUnknown("storageClass") ? null : new ClaimNeed(argument ?? "", name);
    }
}

/// <summary>A node port that a Service is to have.</summary>
/// <param name="Argument">The component's argument that has it.</param>
/// <param name="Port">The port.</param>
/// <param name="Service">The Service, which may have the port already.</param>
internal sealed record NodePortNeed(string Argument, int Port, string Service)
{
    /// <summary>Null when it isn't known yet.</summary>
    public static NodePortNeed? Read(InputReader reader)
    {
        var argument = reader.Text("argument");
        var port = reader.Number("port", 1, 65535);
        var service = reader.Text("service");
        return port is null ? null : new NodePortNeed(argument ?? "", port.Value, service ?? "");
    }
}

/// <summary>An existing Secret with a certificate for servers.</summary>
/// <param name="Argument">The component's argument that has it.</param>
/// <param name="Secret">Its name.</param>
/// <param name="Hosts">The names that the certificate must match.</param>
internal sealed record CertificateNeed(string Argument, string Secret, ImmutableArray<string> Hosts)
{
    /// <summary>Null when it isn't known yet.</summary>
    public static CertificateNeed? Read(InputReader reader)
    {
        var (argument, hosts) = (reader.Text("argument"), reader.Texts("hosts"));
        return reader.Text("secret") is { } secret ? new CertificateNeed(argument ?? "", secret, hosts) : null;
    }

    public bool IsSame(CertificateNeed other) => Secret == other.Secret && Hosts.SequenceEqual(other.Hosts);
}

/// <summary>A taint that the pods tolerate; null means any.</summary>
internal sealed record PodToleration(string Key, string? Value, string? Effect)
{
    public static PodToleration Read(InputReader reader) =>
        new(reader.Text("key") ?? "", reader.Text("value"), reader.Text("effect"));
}

/// <summary>The places among the nodes that Spread = Required needs.</summary>
/// <param name="Pods">The pods that are placed, in words.</param>
/// <param name="Count">The number of pods.</param>
/// <param name="Key">The node label whose values count as places.</param>
internal sealed record PlacesNeed(string Pods, int Count, string Key)
{
    private const int MaxPods = 10_000;

    /// <summary>
    /// True where places may be shared, but none may have two pods more than another; false: a place for each.
    /// </summary>
    public bool IsEven { get; init; }

    public ImmutableDictionary<string, string> NodeSelector { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableArray<PodToleration> Tolerations { get; init; } = [];

    /// <summary>Null when something isn't known yet: without the selector it is open which nodes count.</summary>
    public static PlacesNeed? Read(InputReader reader)
    {
        var pods = reader.Text("pods");
        var count = reader.Number("count", 1, MaxPods);
        var key = reader.Text("topologyKey");
        var isEven = reader.Flag("even") ?? false;
        var selector = reader.TextMap("nodeSelector");
        var tolerations = reader.Items("tolerations", PodToleration.Read);
        if (pods is null || count is null || key is null || reader.IsUnknown("nodeSelector"))
            return null;
        return new PlacesNeed(pods, count.Value, key)
        {
            IsEven = isEven,
            NodeSelector = selector,
            Tolerations = tolerations,
        };
    }

    /// <summary>Whether <paramref name="known"/> needs at least as many places among the same nodes.</summary>
    public bool IsWithin(PlacesNeed known) =>
        known.Key == Key && known.IsEven == IsEven && known.Count >= Count
        && known.Tolerations.SequenceEqual(Tolerations) && !known.NodeSelector.Except(NodeSelector).Any()
        && !NodeSelector.Except(known.NodeSelector).Any();
}

/// <summary>Rights that are needed, as in a rule of a Role.</summary>
internal sealed record AccessRule(
    string Group, ImmutableArray<string> Resources, ImmutableArray<string> Verbs, bool IsClusterWide)
{
    public static AccessRule Read(InputReader reader)
    {
        return new AccessRule(
            reader.Text("group") ?? "", reader.Texts("resources"), reader.Texts("verbs"),
            reader.Flag("clusterWide") ?? false);
    }

    public bool IsWithin(AccessRule known) =>
        known.Group == Group && known.IsClusterWide == IsClusterWide
        && !Resources.Except(known.Resources).Any() && !Verbs.Except(known.Verbs).Any();
}
