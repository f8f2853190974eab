using System.Net;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="INetworkArgs"/>.</summary>
internal static class ClientRules
{
    public static void Check(INetworkArgs args, Violations found)
    {
        if (!args.NetworkPolicy && args.Clients.Count + args.MetricsClients.Count > 0)
        {
            found.Add(
                "RI2035", "NetworkPolicy = false, and Clients or MetricsClients is set",
                "without a NetworkPolicy everyone can connect", "Remove one of them");
        }

        Check(nameof(args.Clients), args.Clients, found);
        Check(nameof(args.MetricsClients), args.MetricsClients, found);
    }

    /// <summary>Warns if a Service is there for clients that aren't declared.</summary>
    public static Violations Warn(string where, RedisServiceType service, IReadOnlyList<RedisClientArgs> clients)
    {
        var found = new Violations(where, Severity.Warning);
        if (service != RedisServiceType.ClusterIP && clients.Count > 0 && clients.All(client => client.Cidr is null))
        {
            found.Add(
                "RI2052", $"a Service has the type {service} and no entry of Clients has a Cidr",
                "clients outside of the Kubernetes cluster can't connect",
                "Add their addresses and those of the nodes, or remove Clients");
        }

        return found;
    }

    /// <summary>Warns if nobody may read the metrics of a component that has some.</summary>
    public static Violations WarnOfClosedMetrics(string where, INetworkArgs args)
    {
        var found = new Violations(where, Severity.Warning);
        if (args.NetworkPolicy && args.MetricsClients.Count == 0)
        {
            found.Add(
                "RI2380", "it has metrics and MetricsClients is empty", "Prometheus can't scrape a closed port",
                "Name the namespace of Prometheus, in a stack file: metricsClients: [ { namespace: monitoring } ]");
        }

        return found;
    }

    private static void Check(string field, IReadOnlyList<RedisClientArgs> clients, Violations found)
    {
        foreach (var (index, client) in clients.Index())
        {
            var name = $"{field}[{index}]";
            if (client.Cidr is not null
                && (client.Namespace is not null || client.NamespaceLabels is not null || client.PodLabels is not null))
            {
                found.Add(
                    "RI2036", $"{name} has a Cidr and describes pods", "a client is either an address or a pod",
                    "Make two entries of it");
            }

            found.Check(client.Cidr, cidr =>
            {
                if (!IPNetwork.TryParse(cidr, out _))
                {
                    found.Add(
                        "RI2037", $"{name}.Cidr = \"{cidr}\"", "this isn't a network",
                        "Write it like 10.0.0.0/8, and a single address like 10.1.2.3/32");
                }
            });
            found.Check(client.Namespace, value =>
            {
                if (value != NetworkPolicies.AnyNamespace)
                    ValueRules.Namespace($"{name}.Namespace", value, found);
            });
            found.Check(client.NamespaceLabels, labels => ValueRules.Labels($"{name}.NamespaceLabels", labels, found));
            found.Check(client.PodLabels, labels => ValueRules.Labels($"{name}.PodLabels", labels, found));
        }
    }
}
