using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Takeover;

/// <summary>A server or a Sentinel of the source, as it was before the fence.</summary>
/// <param name="Location">Where the server is.</param>
/// <param name="Settings">The server's own settings; null if it gets no fence.</param>
/// <param name="Watches">The name of the master, if it is a Sentinel.</param>
/// <param name="Owner">The uid of the workload of its pod. A pod of the same name may later belong to another.</param>
/// <param name="Marker">The source that the server had taken over itself, if any.</param>
public sealed record OldServer(
    ServerLocation Location, WriteFence? Settings = null, string? Watches = null, string? Owner = null,
    string Marker = "")
{
    /// <summary>The slots that the server had, if it is a member of a Redis Cluster; else null.</summary>
    public string? Slots { get; set; }

    /// <summary>Whether clients wrote keys there.</summary>
    public bool IsMaster { get; set; }

    /// <summary>Whether the server closes its port after the switch, so that clients keep asking Sentinels.</summary>
    public bool Hides { get; set; }
}
