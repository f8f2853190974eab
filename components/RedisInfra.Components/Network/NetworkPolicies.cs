using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Networking.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>
/// Declares the NetworkPolicies of a component. Connections from a pod's own node always work, so probes and the
/// tunnels of the API server need no rule.
/// </summary>
internal sealed class NetworkPolicies(ComponentScope scope)
{
    /// <summary>The value of <see cref="RedisClientArgs.Namespace"/> for all namespaces.</summary>
    public const string AnyNamespace = "*";

    private const string NamespaceNameLabel = AdmittedPods.NamespaceNameLabel;
    private bool _hasWarned;

    /// <summary>Whether the pods need a server whose address isn't known, such as the endpoint of a bucket.</summary>
    public bool MayConnectAnywhere { get; init; }

    /// <summary>Declares the policy of some pods; nothing if policies are switched off.</summary>
    /// <param name="name">The name of the policy.</param>
    /// <param name="selector">The selector of the pods.</param>
    /// <param name="accepted">The connections that the pods accept, from the methods below.</param>
    public void Declare(
        string name, Dictionary<string, string> selector, params IEnumerable<NetworkPolicyIngressRuleArgs?> accepted)
    {
        if (!scope.Args.NetworkPolicy)
            return;
        var spec = new NetworkPolicySpecArgs
        {
            PodSelector = Select(selector),
            PolicyTypes = { "Ingress", "Egress" },
            Egress = { ToOwnPods(), ToNameServers() },
        };
        if (MayConnectAnywhere)
            spec.Egress.Add(new NetworkPolicyEgressRuleArgs());
        foreach (var rule in accepted.OfType<NetworkPolicyIngressRuleArgs>())
            spec.Ingress.Add(rule);
        _ = new NetworkPolicy(
            scope.ChildNameFor($"{name}-policy"),
            new NetworkPolicyArgs { Metadata = scope.Meta(name, Labels.ForObject(selector, "policy")), Spec = spec },
            scope.Child());
    }

    /// <summary>
    /// Allows connections from the selected pods in the component's namespace; null if no ports are given.
    /// </summary>
    public static NetworkPolicyIngressRuleArgs? Pods(
        IEnumerable<Dictionary<string, string>> selectors, params IEnumerable<int> ports) =>
        Rule(ports, selectors.Select(selector => new NetworkPolicyPeerArgs { PodSelector = Select(selector) }));

    /// <summary>
    /// Allows connections from clients. If one of the Services is reachable from outside and no clients are declared,
    /// everyone is allowed: Kubernetes replaces the addresses of outside clients with the addresses of nodes, so no
    /// selector could match them.
    /// </summary>
    /// <param name="services">The types of the Services that lead to these ports.</param>
    /// <param name="ports">The ports of the pods.</param>
    public NetworkPolicyIngressRuleArgs? Clients(
        IEnumerable<RedisServiceType> services, params IEnumerable<int> ports)
    {
        var widest = services.DefaultIfEmpty().Max();
        var warnings = ClientRules.Warn(scope.Subject, widest, scope.Args.Clients);
        if (!_hasWarned && warnings.Any())
        {
            _hasWarned = true;
            scope.Parent.Warn(warnings);
        }

        if (scope.Args.Clients.Count > 0)
            return Rule(ports, scope.Args.Clients.Select(Peer));
        if (widest == RedisServiceType.ClusterIP)
            return Rule(ports, [Peer(new RedisClientArgs())]);
        return Rule(ports, sources: []);
    }

    /// <summary>Describes whom <see cref="Clients"/> admits; null if policies are switched off.</summary>
    /// <param name="services">The types of the Services that lead to the port for writes.</param>
    public Output<ClientAdmission?> DescribeClients(IEnumerable<RedisServiceType> services)
    {
        if (!scope.Args.NetworkPolicy)
            return Output.Create((ClientAdmission?)null);

        var clients = scope.Args.Clients.DefaultIfEmpty(new RedisClientArgs()).ToList();
        var pods = Output.All(clients.Where(client => client.Cidr is null).Select(DescribePods));
        var cidrs = Output.All(clients.Select(client => client.Cidr).OfType<Input<string>>());
        var isOpen = scope.Args.Clients.Count == 0 && services.Any(type => type != RedisServiceType.ClusterIP);
        return Output.Tuple(pods, cidrs)
            .Apply(ClientAdmission? (values) => new(values.Item1, values.Item2) { IsServiceOpen = isOpen });
    }

    /// <summary>Allows connections from Prometheus; null if no client is named, so the ports stay closed.</summary>
    public NetworkPolicyIngressRuleArgs? Metrics(params IEnumerable<int> ports) =>
        scope.Args.MetricsClients.Count == 0 ? null : Rule(ports, scope.Args.MetricsClients.Select(Peer));

    /// <summary>Lets Prometheus read the metrics of the pods' agents; null without monitoring.</summary>
    public NetworkPolicyIngressRuleArgs? AgentMetrics() =>
        scope is RedisScope { Args.Monitoring: not null } ? Metrics(PodLayout.ProbePort) : null;

    /// <summary>
    /// Warns if nobody may read the declared metrics. A shard of a twemproxy pool doesn't warn, because the pool does.
    /// </summary>
    public void WarnOfClosedMetrics()
    {
        if (!scope.IsNested)
            scope.Parent.Warn(ClientRules.WarnOfClosedMetrics(scope.Subject, scope.Args));
    }

    /// <summary>Connections to pods of RedisInfra in the same namespace. Their policies decide the rest.</summary>
    private static NetworkPolicyEgressRuleArgs ToOwnPods() =>
        new() { To = { new NetworkPolicyPeerArgs { PodSelector = Select(Labels.OwnSelector()) } } };

    /// <summary>DNS at any address, because it may run on the node. OpenShift uses port 5353.</summary>
    private static NetworkPolicyEgressRuleArgs ToNameServers()
    {
        var rule = new NetworkPolicyEgressRuleArgs();
        foreach (var port in (int[])[53, 5353])
        {
            rule.Ports.Add(new NetworkPolicyPortArgs { Port = port, Protocol = "UDP" });
            rule.Ports.Add(new NetworkPolicyPortArgs { Port = port, Protocol = "TCP" });
        }

        return rule;
    }

    /// <summary>
    /// A rule for these ports; null if there are no ports. Without sources, the rule accepts everyone.
    /// </summary>
    private static NetworkPolicyIngressRuleArgs? Rule(
        IEnumerable<int> ports, IEnumerable<NetworkPolicyPeerArgs> sources)
    {
        // A rule without ports would open all ports.
        if (!ports.Any())
            return null;
        var rule = new NetworkPolicyIngressRuleArgs();
        foreach (var source in sources)
            rule.From.Add(source);
        foreach (var port in ports)
            rule.Ports.Add(new NetworkPolicyPortArgs { Port = port, Protocol = "TCP" });
        return rule;
    }

    private NetworkPolicyPeerArgs Peer(RedisClientArgs client)
    {
        if (client.Cidr is { } cidr)
            return new NetworkPolicyPeerArgs { IpBlock = new IPBlockArgs { Cidr = cidr } };
        var pods = new LabelSelectorArgs();
        if (client.DeclaredPodLabels is { } labels)
            pods.MatchLabels = labels;
        var peer = new NetworkPolicyPeerArgs { PodSelector = pods };
        if (client.Namespace is not null || client.DeclaredNamespaceLabels is not null)
            peer.NamespaceSelector = new LabelSelectorArgs { MatchLabels = NamespaceLabels(client) };
        return peer;
    }

    private Output<AdmittedPods> DescribePods(RedisClientArgs client)
    {
        var namespaces = NamespaceLabels(client);
        var pods = client.DeclaredPodLabels?.ToOutput() ?? Output.Create(ImmutableDictionary<string, string>.Empty);
        return Output.Tuple(namespaces, pods).Apply(labels => new AdmittedPods(labels.Item1, labels.Item2));
    }

    private Output<ImmutableDictionary<string, string>> NamespaceLabels(RedisClientArgs client)
    {
        var declared = client.DeclaredNamespaceLabels ?? new();
        return Output.Tuple(Inputs.Text(client.Namespace), declared.ToOutput(), scope.Namespace).Apply(values =>
        {
            var (name, labels, ownNamespace) = values;
            // An empty selector would admit all namespaces.
            if (name is "" && labels.IsEmpty)
                name = ownNamespace;
            return name is "" or AnyNamespace ? labels : labels.SetItem(NamespaceNameLabel, name);
        });
    }

    private static LabelSelectorArgs Select(Dictionary<string, string> selector) =>
        new() { MatchLabels = Inputs.Map(selector) };
}
