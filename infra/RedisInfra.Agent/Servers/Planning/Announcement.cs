using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>The address that a member of a Redis Cluster reports: its name to clients, and its IP to others.</summary>
/// <param name="Pod">The name of the member's pod.</param>
/// <param name="PodIp">The IP of the member's pod.</param>
/// <param name="StableIp">The IP of the member's Service; null if it has none.</param>
/// <param name="BusPort">The port of the cluster bus at a Service.</param>
public sealed record Announcement(string Pod, string PodIp, string? StableIp, string BusPort)
{
    /// <summary>The directive with the port of the cluster bus.</summary>
    public const string BusDirective = "cluster-announce-bus-port";

    /// <summary>The port of the cluster bus in the pod. The member's Service also has the next port, 16380.</summary>
    public const string Bus = "16379";

    private const string EndpointType = "cluster-preferred-endpoint-type";

    /// <summary>
    /// The directives that the pod's previous server was last given; null if there was no such server.
    /// </summary>
    public IReadOnlyDictionary<string, string?>? Before { get; init; }

    /// <summary>
    /// Chooses the cluster bus port that the member didn't announce last time. Other members may still be trying to
    /// connect to the old pod, which can take minutes, and they only start a new connection when the address changes.
    /// </summary>
    public static string NextBusPort(NodeTable known) => $"{known.Self?.BusPort}" == Bus ? "16380" : Bus;

    /// <summary>The directives.</summary>
    /// <param name="host">The DNS name of the member's pod.</param>
    /// <param name="access">The files that the pod mounts now.</param>
    /// <param name="config">The pod's redis.conf.</param>
    public Dictionary<string, string> Directives(string host, MountedAccess access, string config)
    {
        var addresses = MemberLists.ReadAddresses(access.External);
        var external = addresses.FirstOrDefault(address => address.Pod == Pod);
        var ip = external?.Ip ?? StableIp ?? PodIp;
        var directives = new Dictionary<string, string>
        {
            ["cluster-announce-hostname"] = external?.Host ?? host,
            ["cluster-announce-ip"] = ip,
            ["cluster-announce-port"] = $"{external?.Port ?? 0}",
            ["cluster-announce-tls-port"] = $"{external?.TlsPort ?? 0}",
            [BusDirective] = ip == PodIp ? Bus : BusPort,
        };

        // This member isn't declared any more. Clients need its address until its slots have moved.
        if (external is null && addresses.Count > 0)
        {
            foreach (var name in directives.Keys.ToList())
                directives[name] = Before?.GetValueOrDefault(name) ?? directives[name];
        }

        // Certificates contain names, but no addresses of pods.
        directives[EndpointType] = access.IsInternalTls || addresses.Count > 0
            ? "hostname"
            : ConfigText.Settings(config).GetValueOrDefault(EndpointType, "ip");
        return directives;
    }
}
