using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisServiceArgs"/>.</summary>
internal static class ServiceRules
{
    /// <summary>The ports that Kubernetes gives to Services, unless the API server has another range.</summary>
    private const int MinNodePort = 30000;
    private const int MaxNodePort = 32767;

    /// <param name="field">The name of the argument.</param>
    /// <param name="service">Its value.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void Check(string field, RedisServiceArgs service, Violations violations)
    {
        LoadBalancer(field, service, violations);
        if (service.NodePort is { } port)
            NodePort(field, port, service.Type, violations);
        if (service.ClientAffinity is { } time)
        {
            violations.RequireWholeSeconds(
                $"{field}.ClientAffinity", time, ServerDefaults.OneSecond, ServerDefaults.MaxAffinity);
        }
    }

    /// <param name="external">The access from outside of the Kubernetes cluster; null for none.</param>
    /// <param name="violations">Receives the findings.</param>
    /// <param name="lastNodePort">Computes the last node port that is needed from the first node port.</param>
    public static void External(RedisExternalArgs? external, Violations violations, Func<int, int> lastNodePort)
    {
        if (external is null)
            return;
        LoadBalancer("External", external.ServiceWith(families: null), violations);
        if (external.Type == RedisServiceType.ClusterIP)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, "External.Type",
                "Clients outside of the Kubernetes cluster can't reach a Service of type ClusterIP.",
                remedy: "Use LoadBalancer or NodePort.");
        }

        if (external.Type != RedisServiceType.NodePort)
        {
            if (external.Host is not null || external.FirstNodePort is not null)
            {
                violations.AddConflict(
                    external.Host is null ? "External.FirstNodePort" : "External.Host",
                    $"`External.Type` is {external.Type}", "Only node ports need a host and a first port.",
                    "Remove `External.Host` and `External.FirstNodePort`, or set `External.Type` to NodePort.");
            }

            return;
        }

        if (external.Host is null || external.FirstNodePort is not { } first)
        {
            violations.AddMissing(
                external.Host is null ? "External.Host" : "External.FirstNodePort",
                "With node ports, clients connect to this address.",
                "Set `External.Host` and `External.FirstNodePort`, for example to nodes.example.com and 30400.");
            return;
        }

        violations.Check(external.Host, host =>
        {
            if (Uri.CheckHostName(host) is not (UriHostNameType.Dns or UriHostNameType.IPv4))
            {
                violations.AddMalformed(
                    "External.Host", host, "a DNS name or an IPv4 address", "Use a name that resolves to all nodes.");
            }
        });
        var last = lastNodePort(first);
        if (!IsNodePort(first) || !IsNodePort(last))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, "External.FirstNodePort",
                $"The deployment needs the ports {first} to {last}.",
                remedy: $"Choose the first port so that all ports are from {MinNodePort} to {MaxNodePort}.");
        }
    }

    private static void LoadBalancer(string field, RedisServiceArgs service, Violations violations)
    {
        if (service.Type == RedisServiceType.LoadBalancer)
            return;
        if (service.InternalLoadBalancer != RedisInternalLoadBalancer.None)
            Refuse($"{field}.InternalLoadBalancer");
        if (service.LoadBalancerClass is not null)
            Refuse($"{field}.LoadBalancerClass");

        void Refuse(string argument) => violations.AddConflict(
            argument, $"`{field}.Type` is {service.Type}", "Only a Service of type LoadBalancer has a load balancer.",
            $"Set `{field}.Type` to LoadBalancer, or remove `{argument}`.");
    }

    public static void RequireNodePort(string argument, int port, Violations violations) => violations.RequireRange(
        argument, port, MinNodePort, MaxNodePort, "Kubernetes has a range for node ports, and chooses one by default.");

    private static bool IsNodePort(int port) => port is >= MinNodePort and <= MaxNodePort;

    private static void NodePort(string field, int value, RedisServiceType type, Violations violations)
    {
        RequireNodePort($"{field}.NodePort", value, violations);
        if (type == RedisServiceType.ClusterIP)
        {
            violations.AddConflict(
                $"{field}.NodePort", $"`{field}.Type` is ClusterIP", "Such a Service has no node port.",
                $"Set `{field}.Type` to NodePort, or remove `{field}.NodePort`.");
        }
    }
}
