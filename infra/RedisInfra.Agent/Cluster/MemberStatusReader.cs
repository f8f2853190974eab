using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Cluster;

/// <summary>Gets a <see cref="ClusterMemberStatus"/> from a server, and parses it for the planners.</summary>
internal static class MemberStatusReader
{
    /// <summary>Queries a server.</summary>
    /// <param name="send">Sends commands in one pipeline. Errors are among the replies.</param>
    public static async Task<ClusterMemberStatus> ReadAsync(Func<RespCommand[], Task<RespValue[]>> send)
    {
        var replies = await send(
        [
            RespCommand.Create("CLUSTER", "NODES"), RespCommand.Create("CLUSTER", "INFO"),
            RespCommand.Create("INFO", "server", "replication", "persistence", "memory", "keyspace"),
            RespCommand.Create(
                "CONFIG", "GET", ClusterSettings.NodeTimeout, ClusterSettings.NoFailover, ClusterSettings.Title),
            RespCommand.Create("PING"),
        ]);
        if (replies is not [var nodes, var clusterInfo, var info, var settings, var ping])
            return ClusterMemberStatus.Unknown;
        var hasError = nodes.IsError || clusterInfo.IsError || info.IsError || settings.IsError;
        if (hasError || InfoText.Parse(info.Text).IsLoading)
            return ClusterMemberStatus.Unknown;

        // A master that stops must wait for a replica that only delays its own election.
        var values = settings.Items.Select(value => value.Text).ToList();
        var isNeverElected = values.Contains("yes") && !values.Contains(ElectionMark.Title);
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
    public static NodeReport? ToReport(this ClusterMemberStatus status, int pingSeconds)
    {
        if (status.Info is not null && status.Nodes is not null)
        {
            var report = NodeReport.From(InfoText.Parse(status.Info), status.Nodes, pingSeconds);
            return report with
            {
                Declines = status.Declines,
                WasJustElected = status.WasJustElected,
                IsLeaving = status.IsLeaving,
                HasDiskError = status.HasDiskError,
                MissingBytes = status.MissingBytes,
            };
        }

        return status.IsEmpty ? new(Nodes: null) { IsNew = status.IsNew } : null;
    }
}
