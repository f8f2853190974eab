using RedisInfra.Contract.Pods;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>A port of a Service.</summary>
/// <param name="Name">Its name; "" if it has none.</param>
/// <param name="Number">The port that clients use.</param>
/// <param name="Target">The number or the name of the port of the pods.</param>
public sealed record ServicePort(string Name, int Number, string Target)
{
    private static readonly string[] s_otherNames = ["metrics", "exporter", "stats", "bus", "gossip"];
    private static readonly int[] s_otherNumbers = [9121, 16379, 22222];

    /// <summary>
    /// What probably answers there, by the names and numbers that charts use. A twemproxy pool may have any name and
    /// any number, so use <see cref="OfProxies"/> for a Service that is known to lead to proxies.
    /// </summary>
    public PortKind Kind
    {
        get
        {
            if (s_otherNames.Any(Name.Split('-').Contains) || s_otherNumbers.Contains(Number))
                return PortKind.Other;
            var isSentinel = Name.Contains("sentinel") || Number == PodLayout.SentinelPort;
            return isSentinel ? PortKind.Sentinel : PortKind.Data;
        }
    }

    /// <summary>Whether its name says that it has TLS.</summary>
    public bool IsTls => Name.Split('-').Contains("tls");

    /// <summary>The ports of a Service that clients use.</summary>
    public static IReadOnlyList<ServicePort> Read(ServiceInfo? service) =>
        [.. (service?.Ports ?? []).Where(port => port.Kind != PortKind.Other)];

    /// <summary>The ports that clients use of a Service that leads to no Sentinel. They all serve data.</summary>
    /// <param name="service">The Service.</param>
    /// <param name="targets">The ports of the pods that are known to serve data.</param>
    public static IReadOnlyList<ServicePort> OfProxies(ServiceInfo service, IReadOnlyList<string> targets)
    {
        var ports = service.Ports.Where(port => port.Kind != PortKind.Other || port.LeadsTo(targets)).ToList();
        // Clients use one of the ports, even if all of them look like ports for metrics.
        return ports.Count > 0 ? ports : service.Ports;
    }

    /// <summary>Only the pods know the number of a named target. It is usually the number of the port itself.</summary>
    private bool LeadsTo(IReadOnlyList<string> targets) =>
        targets.Contains(Target.All(char.IsAsciiDigit) ? Target : $"{Number}");
}

/// <summary>What answers at a port of a Service.</summary>
public enum PortKind
{
    /// <summary>A server with keys, or a proxy of it.</summary>
    Data,

    /// <summary>A Sentinel.</summary>
    Sentinel,

    /// <summary>Nothing that clients use: metrics, or the bus of a Redis Cluster.</summary>
    Other,
}
