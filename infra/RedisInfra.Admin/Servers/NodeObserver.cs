using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>Reads one member's own view in one round trip.</summary>
internal static class NodeObserver
{
    /// <summary>
    /// The number of commands, at the start of the list, that every server must answer. The other commands only exist
    /// in newer versions.
    /// </summary>
    private const int RequiredCount = 5;

    /// <summary>The commands, in the order that <see cref="Read"/> expects.</summary>
    public static IReadOnlyList<RespCommand> Commands { get; } =
    [
        RespCommand.Create("CLUSTER", "NODES"),
        RespCommand.Create("CLUSTER", "INFO"),
        RespCommand.Create("INFO"),
        RespCommand.Create("CONFIG", "GET", FormationDefaults.NodeTimeout),
        RespCommand.Create("CONFIG", "GET", FormationDefaults.SyncDelay),
        FunctionLibrary.ListCommand,
        RespCommand.Create("CONFIG", "GET", ReplicaMigrationMarker.Setting),
        SlotMigrations.RedisList,
        SlotMigrations.ValkeyList,
        ReplicaMigrationMarker.ReadCommand,
    ];

    /// <summary>Reads the view from the replies; a member whose replies aren't sufficient is unreachable.</summary>
    public static NodeView Read(Member member, RespValue[] replies)
    {
        for (var i = 0; i < RequiredCount; i++)
        {
            if (replies[i].IsError)
                return ToUnreachable(member, new RedisErrorException(Commands[i].Name, replies[i].Text));
        }
        try
        {
            return ReadAnswers(member, replies);
        }
        catch (FormatException exception)
        {
            return new NodeView.Unreachable(member, UnreachableReason.Unreachable, exception.Message);
        }
    }

    /// <summary>Converts an exception to the reason why a member is unreachable.</summary>
    public static NodeView.Unreachable ToUnreachable(Member member, Exception exception)
    {
        var reason = exception switch
        {
            RedisErrorException { Code: "LOADING" } => UnreachableReason.Loading,
            RedisErrorException { Code: "NOAUTH" or "WRONGPASS" or "NOPERM" } => UnreachableReason.AccessDenied,
            RedisErrorException error when error.Error.Contains("without any password configured") =>
                UnreachableReason.AccessDenied,
            RedisErrorException error when error.Error.Contains("cluster support disabled") =>
                UnreachableReason.NotClustered,
            RedisConnectionException { Failure: ConnectionFailure.Tls } => UnreachableReason.TlsFailed,
            _ => UnreachableReason.Unreachable,
        };
        var detail = exception is RedisErrorException answered ? answered.Error : exception.Message;
        return new NodeView.Unreachable(member, reason, detail);
    }

    private static NodeView ReadAnswers(Member member, RespValue[] replies)
    {
        var records = ClusterNodesText.Parse(replies[0].Text);
        if (records.Count(record => record.IsMyself) != 1)
        {
            return new NodeView.Unreachable(member, UnreachableReason.Unreachable,
                "CLUSTER NODES doesn't show which node answered");
        }

        var state = InfoText.Parse(replies[1].Text);
        var info = InfoText.Parse(replies[2].Text);
        if (info.IsLoading)
            return new NodeView.Unreachable(member, UnreachableReason.Loading, "INFO reports loading:1");
        var isReplica = info.Text("role") == "slave";
        var isRoleKept = ReplicaMigrationMarker.Has(ReplicaMigrationMarker.Template(replies[9]));
        var version = ServerVersion.TextOf(info);
        var isClusterOk = state.Text("cluster_state") == "ok";
        var isMasterLinkUp = !isReplica || info.Text("master_link_status") == "up";
        var nodeTimeout = Setting(replies[3]);
        var syncDelay = Setting(replies[4]);
        var functions = FunctionsDigest.Compute(replies[5]);

        // Before version 7.0, cluster-allow-replica-migration isn't reported, and replicas may always migrate.
        var isMigrationOn = replies[6].Items.Count < 2 || replies[6].Items[1].Text == "yes";
        return new NodeView.Live(
            member, records, isClusterOk, info.KeyCount, isMasterLinkUp, version, nodeTimeout, syncDelay, functions)
        {
            AllowsReplicaMigration = isRoleKept || isMigrationOn,
            IsRoleKept = isRoleKept,
            RunId = info.Text("run_id"),
            HasAof = info.Number("aof_enabled") != 0,
            NeedsReplicasToWrite = info.Text("min_slaves_good_slaves").Length > 0,
            RejectedCommands = info.Number("unexpected_error_replies"),
            Switchovers = state.Number("cluster_stats_messages_mfstart_received"),
            SlotTasks = SlotTasksText.Read(replies[7], replies[8]),
        };
    }

    private static int Setting(RespValue reply) => reply.Items.Count > 1 ? (int)reply.Items[1].Integer : 0;
}
