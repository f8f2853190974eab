namespace RedisInfra.Agent.Events.Planning;

/// <summary>Why a replica was promoted, as clauses that follow "because".</summary>
public static class PromotionCauses
{
    public const string ServerEnded = "the old master's process had ended";
    public const string DataLost = "the old master had lost its data";
    public const string Unreachable = "the old master was unreachable";
    public const string Unresponsive = "the old master had stopped answering";
    public const string Forced = "the old master had failed, or somebody forced the promotion";
    public const string PodStops = "the old master's pod was stopping";
    public const string DiskError = "the old master couldn't write its files";
    public const string Spread = "one node or zone had half of the masters or more";
    public const string Requested = "an update or a person asked for a switchover";
}
