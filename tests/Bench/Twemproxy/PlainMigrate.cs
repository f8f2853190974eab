using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Bench.Twemproxy;

/// <summary>
/// The fastest way for a script to change a ring while all clients are stopped: each server is scanned once, and sends
/// its keys with large, pipelined MIGRATEs. Nothing is checked, and no change is followed.
/// </summary>
internal static class PlainMigrate
{
    private const int Batch = 1000;
    private static readonly TimeSpan s_reply = TimeSpan.FromMinutes(5);

    /// <summary>Moves the keys, and returns their number.</summary>
    public static async Task<long> RunAsync(INodes nodes, RingChange change, CancellationToken cancellationToken)
    {
        var receivers = change.Shares().Select(share => share.Desired).ToHashSet();
        var sources = change.Shares().Select(share => share.Old).Distinct().ToLookup(receivers.Contains);
        var counts = await Task.WhenAll(sources[false].Select(MoveAsync));
        var moved = counts.Sum();
        // Two servers that send to each other at the same time would block each other.
        foreach (var source in sources[true])
            moved += await MoveAsync(source);
        return moved;

        async Task<long> MoveAsync(int source)
        {
            var keys = await ScanAsync(nodes, change.Members[source], cancellationToken);
            var leaving = keys.GroupBy(key => change.NewOwner(Encoding.UTF8.GetBytes(key)))
                .Where(owned => owned.Key != source).ToList();
            var commands = leaving.SelectMany(owned => Commands(change.Members[owned.Key], owned)).ToList();
            if (commands.Count == 0)
                return 0;
            var replies = await nodes.SendAsync(
                change.Members[source], commands, new SendOptions { Timeout = s_reply }, cancellationToken);
            foreach (var reply in replies.Where(reply => reply.IsError))
                throw new RedisErrorException("MIGRATE", reply.Text);
            return leaving.Sum(owned => owned.LongCount());
        }
    }

    private static IEnumerable<RespCommand> Commands(Member to, IEnumerable<string> keys) => keys.Chunk(Batch)
        .Select(batch => RespCommand.Create(["MIGRATE", to.Host, $"{to.Port}", "", "0", "60000", "KEYS", .. batch]));

    private static async Task<List<string>> ScanAsync(INodes nodes, Member server, CancellationToken cancellationToken)
    {
        List<string> keys = [];
        var cursor = "0";
        do
        {
            var scan = RespCommand.Create("SCAN", cursor, "COUNT", "10000");
            var page = (await nodes.ExecuteAsync(server, [scan], cancellationToken))[0];
            cursor = page.Items[0].Text;
            keys.AddRange(page.Items[1].Items.Select(key => key.Text));
        }
        while (cursor != "0");
        return keys;
    }
}
