using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Takeover;

/// <summary>A port of a Service.</summary>
/// <param name="Name">Its name; "" if it has none.</param>
/// <param name="Number">The port that clients use.</param>
/// <param name="Target">The number or the name of the port of the pods.</param>
public sealed record ServicePort(string Name, int Number, string Target)
{
    private static readonly string[] s_otherNames = ["metrics", "exporter", "stats", "bus", "gossip"];
    private static readonly int[] s_otherNumbers = [9121, 16379, 22222];

    /// <summary>What answers there, by the names and numbers that charts use.</summary>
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
}
