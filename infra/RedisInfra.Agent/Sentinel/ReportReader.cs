using System.Globalization;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Sentinel.Failover;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Asks a server for what agents tell each other about it.</summary>
/// <param name="host">The host name of its pod.</param>
/// <param name="send">Sends commands at once. Errors are among the replies.</param>
internal sealed class ReportReader(string host, Func<RespCommand[], Task<RespValue[]>> send)
{
    public async Task<MemberReport> MemberAsync()
    {
        var replies = await send(
            [RespCommand.Of("INFO", "replication", "persistence", "memory", "keyspace"), RespCommand.Of("PING")]);
        var info = InfoText.Parse(Checked(replies[0]).Text);
        return MemberReport.Of(host, info) with { HasDiskError = replies[1].ErrorCode == "MISCONF" };
    }

    /// <summary>Null if it doesn't monitor this master.</summary>
    public async Task<SentinelReport?> SentinelAsync(string name, int port)
    {
        var replies = await send(
        [
            RespCommand.Of("SENTINEL", "MYID"), RespCommand.Of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name),
            RespCommand.Of("SENTINEL", "MASTER", name),
        ]);
        if (Checked(replies[1]).Items is not [var address, ..])
            return null;
        // Between the promotion and the end of a failover, these fields have the new epoch, but the old master.
        var fields = Fields(Checked(replies[2]));
        var flags = fields["ip"] == address.Text ? fields["flags"].Split(',') : [];
        return new(new(host, port, Checked(replies[0]).Text), new(Number(fields["config-epoch"]), address.Text))
        {
            IsMasterDown = flags.Contains("s_down"),
            IsPromoting = flags.Contains("failover_in_progress"),
            HasSeenReplica = flags is not [] && fields["role-reported"] == "slave",
        };
    }

    /// <summary>The other Sentinels that a Sentinel knows.</summary>
    public async Task<List<(SentinelAddress Address, bool IsDown)>> KnownAsync(string name) =>
    [
        .. from one in Checked((await send([RespCommand.Of("SENTINEL", "SENTINELS", name)]))[0]).Items.Select(Fields)
           select (new SentinelAddress(one["ip"], (int)Number(one["port"]), one["runid"]),
               one["flags"].Split(',').Contains("s_down")),
    ];

    private static long Number(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static Dictionary<string, string> Fields(RespValue list) =>
        list.Items.Chunk(2).ToDictionary(pair => pair[0].Text, pair => pair[1].Text);

    private static RespValue Checked(RespValue reply) =>
        reply.IsError ? throw new RedisErrorException("a report", reply.Text) : reply;
}
