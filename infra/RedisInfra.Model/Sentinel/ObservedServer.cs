using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Model.Sentinel;

/// <summary>The state of a Redis server that a Sentinel knows, as the server reports it.</summary>
/// <param name="Endpoint">The address at which the server was asked: "host:port".</param>
public sealed record ObservedServer(string Endpoint)
{
    /// <summary>The reason why the server couldn't be asked; null if it answered.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the server refused the password.</summary>
    public bool IsDenied { get; init; }

    /// <summary>Whether the server is still loading its data.</summary>
    public bool IsLoading { get; init; }

    /// <summary>Number of keys in all databases.</summary>
    public long Keys { get; init; }

    /// <summary>The server's configuration, as far as it was read.</summary>
    public ImmutableDictionary<string, string> Settings { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The id of the server's process: two addresses with the same id are one server.</summary>
    public string RunId { get; init; } = "";

    /// <summary>Whether the server is a master.</summary>
    public bool IsMaster { get; init; }

    /// <summary>The address of the server's master: "host:port", or "".</summary>
    public string Follows { get; init; } = "";

    /// <summary>The id of the server's replication history.</summary>
    public string ReplicationId { get; init; } = "";

    /// <summary>Whether the link to its master is up.</summary>
    public bool IsLinkUp { get; init; }

    /// <summary>The server's offset in that history, in bytes.</summary>
    public long Offset { get; init; }

    /// <summary>The server's replica-priority; with 0 it is never promoted.</summary>
    public int Priority { get; init; } = 100;

    /// <summary>
    /// Whether a person or a cancelled drain has left the priority 0. A replica without a link may be empty, and the
    /// agent of a barred replica raises the priority itself.
    /// </summary>
    internal bool LacksItsPriority =>
        (IsMaster || IsLinkUp) && Settings.GetValueOrDefault("replica-priority") == "0" && !ElectionMark.IsIn(Settings);

    /// <summary>Whether the server replicates that master, whichever address either uses for the other.</summary>
    public bool IsReplicaOf(ObservedServer master) => !IsMaster
        && (Follows == master.Endpoint || (IsLinkUp && ReplicationId == master.ReplicationId));

    internal KeyCountSample SampleKeys() => new(ReplicationId, Offset, Keys, HasOneDatabase: false);
}
