using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Redis.Info;

/// <summary>How many replicas have the writes that their master had accepted at some moment.</summary>
/// <param name="Expected">The number of replicas that must have the writes.</param>
/// <param name="Connected">The replicas that the master lists, including those in a full synchronization.</param>
/// <param name="CaughtUp">The connected replicas that have acknowledged these writes.</param>
internal sealed record ReplicaProgress(int Expected, int Connected, int CaughtUp)
{
    /// <summary>Whether all expected replicas have the writes.</summary>
    public bool IsComplete => CaughtUp >= Expected;

    /// <summary>Whether a replica has no connection to the master.</summary>
    public bool IsReplicaMissing => Connected < Expected;

    /// <summary>Reads the progress from a master's INFO.</summary>
    /// <param name="master">The section "replication" of the master's INFO.</param>
    /// <param name="offset">The replication offset that the master had at that moment.</param>
    /// <param name="declared">
    /// The number of replicas that the master should have. INFO omits a replica that has lost its link.
    /// </param>
    public static ReplicaProgress FromInfo(InfoText master, long offset, int declared)
    {
        // The offset of a master stays 0 until its first replica connects, and a replica reports 0 while it loads.
        var goal = Math.Max(1, offset);
        var replicas = master.Replicas.ToList();
        var caughtUp = replicas.Count(replica => replica.Text("state") == "online" && replica.Number("offset") >= goal);
        return new(Math.Max(declared, replicas.Count), replicas.Count, caughtUp);
    }

    /// <summary>A clause for messages: "the keys are on 1 of 2 replicas (1 connected)".</summary>
    public override string ToString() =>
        $"the keys are on {CaughtUp} of {Amounts.Count(Expected, "replica")} ({Connected} connected)";
}
