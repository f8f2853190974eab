using RedisInfra.Model.Cluster.Members;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent;

/// <summary>What agents tell each other about a member of a Redis Cluster. Names in JSON never change.</summary>
internal sealed record ClusterMemberStatus
{
    /// <summary>The member may have data, but its server doesn't answer, or is still loading.</summary>
    public static ClusterMemberStatus Unknown { get; } = new();

    /// <summary>The replies to CLUSTER INFO and INFO; null unless the server has answered.</summary>
    public string? Info { get; init; }

    /// <summary>The reply to CLUSTER NODES; null unless the server has answered.</summary>
    public string? Nodes { get; init; }

    /// <summary>Whether no server runs, and the volume has no data that a server would load.</summary>
    public bool IsEmpty { get; init; }

    /// <inheritdoc cref="NodeReport.IsNew"/>
    public bool IsNew { get; init; }

    /// <inheritdoc cref="NodeReport.Declines"/>
    public bool Declines { get; init; }

    /// <inheritdoc cref="NodeReport.IsLeaving"/>
    public bool IsLeaving { get; init; }

    /// <inheritdoc cref="NodeReport.HasDiskError"/>
    public bool HasDiskError { get; init; }

    /// <summary>Queries a server.</summary>
    /// <param name="send">Sends commands in one pipeline. Errors are among the replies.</param>
    public static async Task<ClusterMemberStatus> ReadAsync(Func<RespCommand[], Task<RespValue[]>> send)
    {
        var replies = await send(
        [
            RespCommand.Create("CLUSTER", "NODES"), RespCommand.Create("CLUSTER", "INFO"),
            RespCommand.Create("INFO", "replication", "persistence", "memory", "keyspace"),
            RespCommand.Create(
                "CONFIG", "GET", ClusterSettings.NodeTimeout, ClusterSettings.NoFailover, ClusterSettings.Title),
            RespCommand.Create("PING"),
        ]);
        if (replies is not [var nodes, var clusterInfo, var info, var settings, var ping])
            return Unknown;
        var hasError = nodes.IsError || clusterInfo.IsError || info.IsError || settings.IsError;
        if (hasError || InfoText.Parse(info.Text).IsLoading)
            return Unknown;

        // A master that stops must wait for a replica that only delays its own election.
        var values = settings.Items.Select(value => value.Text).ToList();
        var isNeverElected = values.Contains("yes") && !values.Contains(ClusterSettings.CutOffTitle);
        return new()
        {
            Nodes = nodes.Text,
            Info = $"{clusterInfo.Text}\n{info.Text}",
            Declines = isNeverElected || values.Contains(ClusterSettings.RetiredTimeout),
            IsLeaving = values.Contains(ClusterSettings.StoppingTitle),
            HasDiskError = ping.ErrorCode == "MISCONF",
        };
    }

    /// <summary>Null if the member may have data that this status doesn't describe.</summary>
    /// <param name="pingSeconds">The seconds between the pings of a master.</param>
    public NodeReport? ToReport(int pingSeconds)
    {
        if (Info is not null && Nodes is not null)
        {
            var report = NodeReport.From(InfoText.Parse(Info), Nodes, pingSeconds);
            return report with { Declines = Declines, IsLeaving = IsLeaving, HasDiskError = HasDiskError };
        }

        return IsEmpty ? new(Nodes: null) { IsNew = IsNew } : null;
    }
}
