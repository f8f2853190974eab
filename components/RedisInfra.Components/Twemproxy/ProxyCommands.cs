using System.Collections.Frozen;

namespace RedisInfra.Components;

/// <summary>
/// The commands that nutcracker 0.5 supports, found by sending each command to nutcracker. It closes the connection of
/// a client that sends another command: a command without a key, or a command whose keys may be on several shards.
/// </summary>
internal static class ProxyCommands
{
    /// <summary>
    /// Commands with any number of keys on any shards. nutcracker splits them and combines the replies.
    /// </summary>
    public static FrozenSet<string> MultiShardCommands { get; } = Set("DEL EXISTS MGET MSET TOUCH UNLINK");

    /// <summary>
    /// Commands whose keys must all be on one shard. The first key selects the shard; use a hash tag for the other
    /// keys.
    /// </summary>
    public static FrozenSet<string> SameShardCommands { get; } = Set(
        "COPY EVAL EVALSHA GEOSEARCHSTORE LMOVE PFCOUNT PFMERGE RPOPLPUSH SDIFF SDIFFSTORE SINTER SINTERSTORE SMOVE"
        + " SUNION SUNIONSTORE ZDIFF ZDIFFSTORE ZINTER ZINTERSTORE ZRANGESTORE ZUNION ZUNIONSTORE");

    /// <summary>Commands with a single key, or without keys.</summary>
    public static FrozenSet<string> SingleKeyCommands { get; } = Set(
        "APPEND AUTH BITCOUNT BITFIELD BITPOS COMMAND DECR DECRBY DUMP EXPIRE EXPIREAT GEOADD GEODIST GEOHASH GEOPOS"
        + " GEORADIUS GEORADIUSBYMEMBER GEOSEARCH GET GETBIT GETDEL GETEX GETRANGE GETSET HDEL HEXISTS"
        + " HGET HGETALL HINCRBY HINCRBYFLOAT HKEYS HLEN HMGET HMSET HRANDFIELD HSCAN HSET HSETNX HSTRLEN HVALS INCR"
        + " INCRBY INCRBYFLOAT LINDEX LINSERT LLEN LOLWUT LPOP LPOS LPUSH LPUSHX LRANGE LREM LSET LTRIM PERSIST PEXPIRE"
        + " PEXPIREAT PFADD PING PSETEX PTTL QUIT RESTORE RPOP RPUSH RPUSHX SADD SCARD SET SETBIT SETEX SETNX SETRANGE"
        + " SISMEMBER SMEMBERS SMISMEMBER SORT SPOP SRANDMEMBER SREM SSCAN STRLEN TTL TYPE ZADD ZCARD ZCOUNT ZINCRBY"
        + " ZLEXCOUNT ZMSCORE ZPOPMAX ZPOPMIN ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE"
        + " ZRANK ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREVRANGE ZREVRANGEBYLEX"
        + " ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE");

    public static bool CanDo(string command) =>
        MultiShardCommands.Contains(command) || SameShardCommands.Contains(command) || SingleKeyCommands.Contains(
            command);

    /// <summary>The command in upper case, as in these lists, because commands are case-insensitive.</summary>
    public static string Normalize(string command) => command.Trim().ToUpperInvariant();

    private static FrozenSet<string> Set(string words) => words.Split(' ').ToFrozenSet(StringComparer.Ordinal);
}
