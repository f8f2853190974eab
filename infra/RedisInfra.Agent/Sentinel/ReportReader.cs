using System.Globalization;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Queries a server of a Sentinel set for the report that agents exchange about it.</summary>
/// <param name="host">The host name of the server's pod.</param>
/// <param name="send">Sends commands in one pipeline. Errors are among the replies.</param>
internal sealed class ReportReader(string host, Func<RespCommand[], Task<RespValue[]>> send)
{
    private static readonly RespCommand[] s_memberCommands =
    [
        RespCommand.Create("INFO", "server", "replication", "persistence", "memory", "keyspace"),
        RespCommand.Create("PING"),
    ];

    /// <param name="pingSeconds">The seconds between the pings of a master.</param>
    /// <param name="inSyncOffset">The offset that a replica must have acknowledged to be in sync.</param>
    public async Task<MemberReport> ReadMemberAsync(int pingSeconds, long inSyncOffset = 0)
    {
        var replies = await send(s_memberCommands);
        var info = InfoText.Parse(Require(replies[0]).Text);
        return MemberReport.From(host, info, pingSeconds, inSyncOffset) with
        {
            HasDiskError = replies[1].ErrorCode == "MISCONF",
        };
    }

    /// <summary>Reads a Sentinel's report; null if the Sentinel doesn't monitor this master.</summary>
    public async Task<SentinelReport?> ReadSentinelAsync(string masterName, int port)
    {
        var replies = await send(
        [
            RespCommand.Create("SENTINEL", "MYID"),
            RespCommand.Create("SENTINEL", "GET-MASTER-ADDR-BY-NAME", masterName),
            RespCommand.Create("SENTINEL", "MASTER", masterName),
        ]);
        if (Require(replies[1]).Items is not [var master, ..])
            return null;

        // Between the promotion and the end of a failover, these fields have the new epoch, but the old master.
        var fields = Require(replies[2]).ToFields();
        var describesMaster = fields["ip"] == master.Text;
        var flags = describesMaster ? fields["flags"].Split(',') : [];
        var address = new SentinelAddress(host, port, Require(replies[0]).Text);
        return new(address, new Term(ParseNumber(fields["config-epoch"]), master.Text))
        {
            IsMasterDown = flags.Contains("s_down"),
            SilenceMs = describesMaster ? ParseNumber(fields["last-ok-ping-reply"]) : 0,
            HasHeardMaster = describesMaster && fields["runid"] != "",
            IsPromoting = flags.Contains("failover_in_progress"),
            HasSeenReplica = describesMaster && fields["role-reported"] == "slave",
            DownAfterMs = (int)ParseNumber(fields["down-after-milliseconds"]),
        };
    }

    /// <summary>The host name under which the server knows itself; empty if it has none.</summary>
    public async Task<string> ReadAnnouncedHostAsync(bool isSentinel)
    {
        var command = isSentinel
            ? RespCommand.Create("SENTINEL", "CONFIG", "GET", "announce-ip")
            : RespCommand.Create("CONFIG", "GET", "replica-announce-ip");
        var replies = await send([command]);
        return Require(replies[0]).Items is [_, var value] ? value.Text : "";
    }

    /// <summary>
    /// The other Sentinels that a Sentinel knows, and the host of a replica at which it has found the master's process.
    /// </summary>
    public async Task<(List<(SentinelAddress Address, bool IsDown)> Sentinels, string? FalseReplica)> ReadKnownAsync(
        string masterName)
    {
        var replies = await send(
        [
            RespCommand.Create("SENTINEL", "SENTINELS", masterName),
            RespCommand.Create("SENTINEL", "MASTER", masterName),
            RespCommand.Create("SENTINEL", "REPLICAS", masterName),
        ]);
        List<(SentinelAddress, bool)> known = [];
        foreach (var fields in Require(replies[0]).Items.Select(item => item.ToFields()))
        {
            var address = new SentinelAddress(fields["ip"], (int)ParseNumber(fields["port"]), fields["runid"]);
            known.Add((address, fields["flags"].Split(',').Contains("s_down")));
        }

        // A run ID is empty until the Sentinel has reached the server.
        var masterId = Require(replies[1]).Field("runid").Text;
        var falseReplica = Require(replies[2]).Items.Select(item => item.ToFields())
            .FirstOrDefault(replica => masterId != "" && replica["runid"] == masterId);
        return (known, falseReplica?["ip"]);
    }

    private static long ParseNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static RespValue Require(RespValue reply) =>
        reply.IsError ? throw new RedisErrorException("a report", reply.Text) : reply;
}
