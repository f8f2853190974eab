using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of Services for all components.</summary>
internal static class ServiceBuilder
{
    private static readonly Dictionary<string, string> s_skipAwait = new() { ["pulumi.com/skipAwait"] = "true" };

    /// <summary>
    /// A TCP port. The protocol is set because old API servers refuse a server-side apply without it.
    /// </summary>
    /// <param name="name">The name of the port.</param>
    /// <param name="number">The port of the Service.</param>
    /// <param name="target">The port of the pods; null if it is the same as the port of the Service.</param>
    public static ServicePortArgs Port(string name, int number, int? target = null) =>
        new() { Name = name, Port = number, TargetPort = target ?? number, Protocol = "TCP" };

    /// <summary>A headless Service. It gives pods stable DNS names, even while they aren't ready.</summary>
    /// <param name="metadata">The metadata of the Service.</param>
    /// <param name="selector">The selector of the pods.</param>
    /// <param name="policy">
    /// The IP family policy of the Service whose clients use these names; null for the default of Kubernetes.
    /// </param>
    /// <param name="ports">The ports of the pods.</param>
    public static ServiceArgs Headless(
        ObjectMetaArgs metadata, IEnumerable<KeyValuePair<string, string>> selector, RedisIpFamilyPolicy? policy,
        params IEnumerable<ServicePortArgs> ports)
    {
        var spec = new ServiceSpecArgs
        {
            ClusterIP = "None",
            PublishNotReadyAddresses = true,
            Selector = Inputs.Map(Labels.ForService(Labels.WithoutName(selector))),
        };
        if (policy is { } families)
            spec.IpFamilyPolicy = $"{families}";
        foreach (var port in ports)
            spec.Ports.Add(port);
        return new ServiceArgs { Metadata = metadata, Spec = spec };
    }

    /// <summary>
    /// Declares the headless Service for the servers' DNS names. They resolve before a pod is ready, because servers
    /// must find one another to become ready.
    /// </summary>
    public static Service DeclareNodes(
        ComponentScope scope, Dictionary<string, string> selector, RedisIpFamilyPolicy? policy,
        params IEnumerable<ServicePortArgs> ports) => new(
        scope.ChildName(scope.NodesRole),
        Headless(scope.Meta(scope.NodesName, scope.LabelsOf(scope.NodesRole)), selector, policy, ports),
        scope.Child());

    /// <summary>Tells Pulumi not to wait until an object is ready.</summary>
    public static ObjectMetaArgs NotAwaited(this ObjectMetaArgs metadata)
    {
        metadata.Annotations = InputMap<string>.Merge(metadata.Annotations, Inputs.Map(s_skipAwait));
        return metadata;
    }

    /// <summary>Tells Pulumi not to wait until an object is ready, in the runs in which a condition is true.</summary>
    public static ObjectMetaArgs NotAwaitedIf(this ObjectMetaArgs metadata, Output<bool> condition)
    {
        var annotations = condition.Apply(skips => skips ? s_skipAwait : new Dictionary<string, string>());
        metadata.Annotations = InputMap<string>.Merge(metadata.Annotations, annotations);
        return metadata;
    }

    /// <summary>A selector that only selects one pod of a StatefulSet.</summary>
    public static Dictionary<string, string> SelectPod(Dictionary<string, string> selector, string pod) =>
        new(selector, StringComparer.Ordinal) { [StatefulSetPods.NameLabel] = pod };

    /// <summary>
    /// The Service for clients. With <paramref name="isAlwaysOpen"/>, it also leads to pods that aren't ready.
    /// </summary>
    public static ServiceArgs Client(
        RedisServiceArgs args, ObjectMetaArgs metadata, IEnumerable<KeyValuePair<string, string>> selector,
        IEnumerable<ServicePortArgs> ports, bool isAlwaysOpen = false)
    {
        if (LoadBalancerBuilder.Annotations(args) is { } annotations)
            metadata.Annotations = InputMap<string>.Merge(metadata.Annotations, annotations);
        var spec = new ServiceSpecArgs
        {
            Type = args.Type.ToString(),
            LoadBalancerClass = args.LoadBalancerClass,
            Selector = Inputs.Map(Labels.ForService(selector)),
        };
        if (args.IpFamilyPolicy is { } families)
            spec.IpFamilyPolicy = $"{families}";
        if (isAlwaysOpen)
            spec.PublishNotReadyAddresses = true;
        if (args.IsEarly)
        {
            metadata.NotAwaited();
            // A Service for a single pod is that pod's address, so it works before the pod is ready, like the pod's DNS
            // name.
            spec.PublishNotReadyAddresses = selector.Any(label => label.Key == StatefulSetPods.NameLabel);
        }

        foreach (var (index, port) in ports.Index())
        {
            // A node port leads to only one port. If both the TLS port and the plain port are open, it leads to the TLS
            // port.
            if (args.NodePort is { } nodePort && index == 0)
                port.NodePort = nodePort;
            spec.Ports.Add(port);
        }

        if (args.ClientAffinity is { } affinity)
        {
            spec.SessionAffinity = "ClientIP";
            spec.SessionAffinityConfig = new SessionAffinityConfigArgs
            {
                ClientIP = new ClientIPConfigArgs { TimeoutSeconds = (int)affinity.TotalSeconds },
            };
        }

        return new ServiceArgs { Metadata = metadata, Spec = Output.Create(AddSourceRangesAsync(spec, args)) };
    }

    /// <summary>Clouds read the annotation with the source ranges, but kube-proxy only reads the field.</summary>
    private static async Task<ServiceSpecArgs> AddSourceRangesAsync(ServiceSpecArgs spec, RedisServiceArgs args)
    {
        var annotations = await Inputs.KnownAsync(args.DeclaredAnnotations).ConfigureAwait(false);
        if (annotations?.GetValueOrDefault(LoadBalancerPrivacy.SourceRanges) is { } ranges)
            spec.LoadBalancerSourceRanges = ranges.Split(',', StringSplitOptions.TrimEntries);
        return spec;
    }
}
