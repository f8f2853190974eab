namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisServiceArgs"/>.</summary>
internal static class ServiceRules
{
    /// <param name="field">The name of the argument.</param>
    /// <param name="service">Its value.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Check(string field, RedisServiceArgs service, Violations found)
    {
        InternalLoadBalancer(field, service.InternalLoadBalancer, service.Type, found);
        ChoicesAttribute.Check<RedisServiceArgs>($"{field}.IpFamilyPolicy", service.IpFamilyPolicy, found);
        found.Check(service.NodePort, value => NodePort(field, value, service.Type, found));
        found.Check(service.ClientAffinity, value =>
        {
            if (!ServerDefaults.IsAffinity(value))
            {
                found.Add(
                    "RI2025", FormattableString.Invariant($"{field}.ClientAffinity = {value.TotalSeconds:0.###} s"),
                    "Kubernetes needs whole seconds from 1 s to 24 h", "Set it to a value such as 3 h");
            }
        });
    }

    /// <param name="external">The access from outside of the Kubernetes cluster; null for none.</param>
    /// <param name="found">Receives the findings.</param>
    /// <param name="lastNodePort">Returns the last node port that is needed, from the first one.</param>
    public static void External(RedisExternalArgs? external, Violations found, Func<int, int> lastNodePort)
    {
        if (external is null)
            return;
        InternalLoadBalancer("External", external.InternalLoadBalancer, external.Type, found);
        if (external.Type == RedisServiceType.ClusterIP)
        {
            found.Add(
                "RI2077", "External.Type = ClusterIP", "clients outside of the Kubernetes cluster can't reach it",
                "Set it to LoadBalancer or NodePort");
        }

        if (external.Type != RedisServiceType.NodePort)
        {
            if (external.Host is not null || external.FirstNodePort is not null)
            {
                found.Add(
                    "RI2040", $"External.Type = {external.Type}, and External.Host or External.FirstNodePort is set",
                    "only node ports need them", "Remove them, or set External.Type to NodePort");
            }

            return;
        }

        if (external.Host is null || external.FirstNodePort is not { } first)
        {
            found.Add(
                "RI2041", "External.Type = NodePort without External.Host or External.FirstNodePort",
                "clients connect to this address", "Set both, for example to \"nodes.example.com\" and 30400");
            return;
        }

        found.Check(external.Host, host =>
        {
            if (Uri.CheckHostName(host) is not (UriHostNameType.Dns or UriHostNameType.IPv4))
            {
                found.Add(
                    "RI2042", $"External.Host = \"{host}\"", "Redis only accepts DNS names and IPv4 addresses",
                    "Set it to a name that resolves to all nodes");
            }
        });
        var last = lastNodePort(first);
        if (!IsNodePort(first) || !IsNodePort(last))
        {
            found.Add(
                "RI2019", $"External.FirstNodePort = {first}, so the last one is {last}",
                "node ports are 30000 to 32767", "Choose a smaller or larger one");
        }
    }

    /// <param name="field">The name of the argument.</param>
    /// <param name="who">The controller that creates an internal load balancer.</param>
    /// <param name="type">The type of the Service.</param>
    /// <param name="found">Receives the findings.</param>
    private static void InternalLoadBalancer(
        string field, RedisInternalLoadBalancer who, RedisServiceType type, Violations found)
    {
        if (who == RedisInternalLoadBalancer.None || type == RedisServiceType.LoadBalancer)
            return;
        found.Add(
            "RI2301", $"{field}.InternalLoadBalancer = {who} and {field}.Type = {type}",
            "only a Service of type LoadBalancer has a load balancer",
            $"Set {field}.Type to LoadBalancer, or remove {field}.InternalLoadBalancer");
    }

    /// <summary>Whether Kubernetes gives this port to Services, unless the API server has another range.</summary>
    public static bool IsNodePort(int port) => port is >= 30000 and <= 32767;

    private static void NodePort(string field, int value, RedisServiceType type, Violations found)
    {
        if (!IsNodePort(value))
        {
            found.Add(
                "RI2019", $"{field}.NodePort = {value}", "node ports are 30000 to 32767",
                "Choose one of these, or leave it out");
        }

        if (type == RedisServiceType.ClusterIP)
        {
            found.Add(
                "RI2020", $"{field}.NodePort = {value} and {field}.Type = ClusterIP",
                "a ClusterIP Service has no node port", $"Set {field}.Type to NodePort, or remove {field}.NodePort");
        }
    }
}
