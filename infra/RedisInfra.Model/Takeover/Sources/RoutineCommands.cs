namespace RedisInfra.Model.Takeover.Sources;

/// <summary>Commands that a server also gets when no application depends on them.</summary>
internal static class RoutineCommands
{
    /// <summary>Of client libraries and health checks. "NULL" is the last command of a new connection.</summary>
    private const string Handshakes = "NULL auth hello ping echo quit select info role readonly command command|docs "
        + "client|id client|setname client|setinfo config|get cluster|info cluster|nodes cluster|slots cluster|shards "
        + "sentinel|masters sentinel|get-master-addr-by-name";

    private const string Exporters = "slowlog|get slowlog|len latency|latest latency|histogram";

    /// <summary>Of replicas, of Sentinels, and of the scripts that form a cluster.</summary>
    private const string Replication = "replconf psync sync slaveof replicaof config|rewrite cluster|meet "
        + "cluster|addslots cluster|replicate cluster|set-config-epoch";

    /// <summary>Of a takeover's preview. A rehearsal adds commands that read keys.</summary>
    private const string Survey = "acl|cat acl|list acl|users client|info client|kill client|list client|no-evict "
        + "client|pause client|unpause client|tracking config|set function|dump function|list module|list FT._LIST "
        + "sentinel|myid sentinel|sentinels sentinel|slaves scan dump pttl type memory|usage time";

    /// <summary>It also has the commands without their subcommands, which is all that Redis 6.2 reports.</summary>
    private static readonly HashSet<string> s_all = $"{Handshakes} {Exporters} {Replication} {Survey}".Split(' ')
        .SelectMany(command => new[] { command, command.Split('|')[0] })
        .ToHashSet(StringComparer.OrdinalIgnoreCase);

    public static bool Contains(string command) => s_all.Contains(command);
}
