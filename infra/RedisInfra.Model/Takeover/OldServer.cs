using System.Collections.Immutable;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover;

/// <summary>A server or a Sentinel of the source, as it was before the fence.</summary>
/// <param name="Location">Where the server is.</param>
/// <param name="Settings">
/// The server's original min-replicas-to-write and min-replicas-max-lag; null if it gets no fence.
/// </param>
/// <param name="Watches">For a Sentinel, the name of the master that it monitors; null for a Redis server.</param>
/// <param name="Owner">
/// The UID of the workload that owns the server's pod. A pod of the same name may later belong to another workload.
/// </param>
/// <param name="Marker">The source that this server had itself taken over earlier; "" if there is none.</param>
public sealed record OldServer(
    ServerLocation Location, WriteFence? Settings = null, string? Watches = null, string? Owner = null,
    string Marker = "")
{
    /// <summary>The slots that the server had, if it is a member of a Redis Cluster; else null.</summary>
    public string? Slots { get; set; }

    /// <summary>Whether clients wrote keys there.</summary>
    public bool IsMaster { get; set; }

    /// <summary>
    /// Whether the server only listens on 127.0.0.1 after the switch, so that its clients keep asking the Sentinels.
    /// </summary>
    public bool Hides { get; set; }

    /// <summary>The name of the workload of the server's pod; null outside of Kubernetes.</summary>
    public string? Workload { get; set; }

    /// <summary>The UID of the server's pod; null outside of Kubernetes.</summary>
    public string? PodUid { get; set; }

    /// <summary>The names of the PVCs of the server's pod.</summary>
    public IReadOnlyList<string> Pvcs { get; set; } = [];

    /// <summary>The folder with the server's files; null for a Sentinel, and if the server blocks CONFIG.</summary>
    public string? Folder { get; set; }

    /// <summary>The address that a replica follows or a Sentinel monitors; null for a master.</summary>
    public ServerLocation? Master { get; set; }

    /// <summary>The settings that a rollback restores, apart from the fence.</summary>
    public IReadOnlyDictionary<string, string> Config { get; set; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The rules of each ACL user. They contain hashes of passwords.</summary>
    public IReadOnlyDictionary<string, string> Users { get; set; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The locations of servers, for a message.</summary>
    public static string Names(IEnumerable<OldServer> servers) =>
        Amounts.List(servers.Select(server => $"{server.Location}"));

    public bool IsIn(PodInfo pod) => Location.IsPod && Location.Host == pod.Name;
}
