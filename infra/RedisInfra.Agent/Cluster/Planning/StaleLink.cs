using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides whether a replica closes the link to its master. After a cut, TCP's back-off can hold the link back for a
/// minute, while a new connection continues at once. Pure.
/// </summary>
public static class StaleLink
{
    /// <summary>Whether the link is up, and has missed a ping. It is down during a full sync.</summary>
    /// <param name="replica">The replica's answer to INFO replication.</param>
    /// <param name="pingSeconds">The master's <see cref="ReplicaLink.PingSetting"/>.</param>
    public static bool IsOverdue(InfoText replica, int pingSeconds) =>
        replica.Text("master_link_status") == "up" && replica.Number("master_last_io_seconds_ago") > pingSeconds;

    /// <summary>Whether a new link would get writes that the replica lacks, without a full sync.</summary>
    /// <param name="replica">The replica's answer to INFO replication.</param>
    /// <param name="master">What the master has just answered on a new connection.</param>
    public static bool IsWorthClosing(InfoText replica, NodeReport master)
    {
        var missingBytes = master.Offset - replica.Number("slave_repl_offset");
        var isSameHistory = master.ReplicationId == replica.Text("master_replid");

        // The other half is for the writes until the replica has connected again.
        return isSameHistory && missingBytes > 0 && missingBytes <= master.BacklogBytes / 2;
    }
}
