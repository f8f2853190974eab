using System.Net;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for the clients that may connect.</summary>
internal static class ClientRules
{
    public static void Check(RedisInfraArgs args, Violations violations)
    {
        if (!args.NetworkPolicy && args.Clients.Count + args.MetricsClients.Count > 0)
        {
            violations.AddConflict(
                args.Clients.Count > 0 ? nameof(args.Clients) : nameof(args.MetricsClients), "`NetworkPolicy` is false",
                "Without a NetworkPolicy, everyone can connect.");
        }

        Check(nameof(args.Clients), args.Clients, violations);
        Check(nameof(args.MetricsClients), args.MetricsClients, violations);
    }

    /// <summary>
    /// Warns if a Service is reachable from outside of the Kubernetes cluster, but only pods are declared as clients.
    /// </summary>
    public static Violations Warn(string where, RedisServiceType service, IReadOnlyList<RedisClientArgs> clients)
    {
        var violations = new Violations(where);
        if (service != RedisServiceType.ClusterIP && clients.Count > 0 && clients.All(client => client.Cidr is null))
        {
            violations.Add(
                ArgumentErrors.ClientsBlocked, "Clients",
                $"A Service has the type {service}, but only pods are declared as clients.",
                cause: "Clients outside of the Kubernetes cluster can't connect.",
                remedy: "Add the addresses of these clients and of the nodes as entries with `Cidr`, or remove "
                    + "`Clients`.");
        }

        return violations;
    }

    public static bool AreMetricsClosed(RedisInfraArgs args) => args.NetworkPolicy && args.MetricsClients.Count == 0;

    /// <summary>Warns if the NetworkPolicy lets nobody read the metrics of a component that has metrics.</summary>
    public static Violations WarnOfClosedMetrics(string where, RedisInfraArgs args)
    {
        var violations = new Violations(where);
        if (AreMetricsClosed(args))
        {
            violations.Add(
                ArgumentErrors.ClientsBlocked, nameof(args.MetricsClients),
                "The deployment has metrics, but no client may read them.",
                cause: "The NetworkPolicy blocks Prometheus.",
                remedy: "Name the namespace of Prometheus, in a stack file with `metricsClients: [ { namespace: "
                    + "monitoring } ]`.");
        }

        return violations;
    }

    private static void Check(string field, IReadOnlyList<RedisClientArgs> clients, Violations violations)
    {
        foreach (var (index, client) in clients.Index())
        {
            var name = $"{field}[{index}]";
            var selectsPods = client is not { Namespace: null, DeclaredNamespaceLabels: null, DeclaredPodLabels: null };
            if (client.Cidr is not null && selectsPods)
            {
                violations.AddConflict(
                    $"{name}.Cidr", "the same entry describes pods", "A client is either an address or a pod.",
                    "Split the entry in two.");
            }

            violations.Check(client.Cidr, cidr =>
            {
                if (!IPNetwork.TryParse(cidr, out _))
                {
                    violations.AddMalformed(
                        $"{name}.Cidr", cidr, "a network",
                        "Write a network like 10.0.0.0/8, and a single address like 10.1.2.3/32.");
                }
            });
            violations.Check(client.Namespace, value =>
            {
                if (value != NetworkPolicies.AnyNamespace)
                    ValueRules.Namespace($"{name}.Namespace", value, violations);
            });
            violations.Check(
                client.DeclaredNamespaceLabels,
                labels => ValueRules.Labels($"{name}.NamespaceLabels", labels, violations));
            violations.Check(
                client.DeclaredPodLabels, labels => ValueRules.Labels($"{name}.PodLabels", labels, violations));
        }
    }
}
