using System.Globalization;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The commands for moving a ring's keys.</summary>
internal static class RingCommands
{
    /// <summary>The timeout of MIGRATE between the two servers.</summary>
    private const int MigrateTimeoutMs = 5000;

    /// <summary>The timeout for the reply to a batch.</summary>
    public static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(30);

    public static RespCommand Ping { get; } = RespCommand.Create("PING");

    public static RespCommand Unpause { get; } = RespCommand.Create("CLIENT", "UNPAUSE");

    public static RespCommand Clients { get; } = RespCommand.Create("CLIENT", "LIST", "TYPE", "normal");

    public static RespCommand Pause(TimeSpan time) =>
        RespCommand.Create("CLIENT", "PAUSE", Text((long)time.TotalMilliseconds), "WRITE");

    public static RespCommand Kill(string id) => RespCommand.Create("CLIENT", "KILL", "ID", id);

    public static RespCommand Exists(ReadOnlyMemory<byte> key) => RespCommand.OfBinary(["EXISTS"], key);

    public static RespCommand Delete(IEnumerable<ReadOnlyMemory<byte>> keys) =>
        RespCommand.OfBinary(["UNLINK"], keys);

    /// <summary>Copies keys without deleting them: until the switch only the old server's data is valid.</summary>
    public static RespCommand Copy(
        string host, int port, ClusterAccess access, IEnumerable<ReadOnlyMemory<byte>> keys)
    {
        var words = new List<string>
        {
            "MIGRATE", host, Text(port), "", "0", Text(MigrateTimeoutMs), "COPY", "REPLACE",
        };
        words.AddRange(access.MigrateAuthArguments());
        words.Add("KEYS");
        return RespCommand.OfBinary(words, keys);
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
