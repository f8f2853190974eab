using System.Globalization;
using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Bench.Twemproxy;

/// <summary>All keys of a measurement, and of each the last value that was acknowledged.</summary>
internal sealed class RingBenchKeys(int count, int valueBytes)
{
    private const int LoadAtOnce = 2000;
    private const int ReadAtOnce = 200;
    private const int Readers = 8;
    private const int Writers = 4;
    private readonly int[] _versions = new int[count];

    public int Count => count;

    public static string Value(int key, int version, int bytes) => string.Create(CultureInfo.InvariantCulture,
        $"{version:D8}:{KeyLoader.Key(key)}").PadRight(bytes, 'x');

    /// <summary>The last acknowledged version; each key is written by one client only.</summary>
    public int this[int key]
    {
        get => Volatile.Read(ref _versions[key]);
        set => Volatile.Write(ref _versions[key], value);
    }

    public string Expected(int key) => Value(key, this[key], valueBytes);

    /// <summary>The write after the last acknowledged one.</summary>
    public RespCommand Write(int key) =>
        RespCommand.Create("SET", KeyLoader.Key(key), Value(key, this[key] + 1, valueBytes));

    /// <summary>Each key at the server that the ring gives it.</summary>
    public async Task LoadAsync(INodes nodes, KeyRing ring, CancellationToken cancellationToken)
    {
        var owned = Enumerable.Range(0, count).GroupBy(key => ring.IndexOf(Bytes(key)));
        // With a hundred servers at once, the commands would wait for this process longer than their timeout.
        var limit = new ParallelOptions { MaxDegreeOfParallelism = Writers, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(owned, limit, async (keys, stop) =>
        {
            var server = ring.Servers[keys.Key];
            var member = new Member(server.Name, keys.Key, 0, server.Host, server.Port);
            foreach (var chunk in keys.Chunk(LoadAtOnce))
            {
                await nodes.ExecuteAsync(member, [.. chunk.Select(
                    key => RespCommand.Create("SET", KeyLoader.Key(key), Expected(key)))], stop);
            }
        });
    }

    /// <summary>How many keys have another server after a change: no fewer can move.</summary>
    public long Least(RingChange change) => Enumerable.Range(0, count).Select(Bytes)
        .LongCount(key => change.OldOwner(key) != change.NewOwner(key));

    /// <summary>Reads every key through a proxy; gives how many aren't as they were acknowledged.</summary>
    public async Task<long> CountWrongAsync(
        Func<CancellationToken, Task<RespConnection>> connect, CancellationToken cancellationToken)
    {
        long wrong = 0;
        await Task.WhenAll(Enumerable.Range(0, Readers).Select(async reader =>
        {
            await using var proxy = await connect(cancellationToken);
            foreach (var chunk in Enumerable.Range(0, count).Where(key => key % Readers == reader).Chunk(ReadAtOnce))
            {
                var replies = await proxy.ExecuteManyAsync(
                    [.. chunk.Select(key => RespCommand.Create("GET", KeyLoader.Key(key)))], cancellationToken);
                Interlocked.Add(ref wrong, chunk.Where((key, i) => replies[i].Text != Expected(key)).LongCount());
            }
        }));
        return wrong;
    }

    private static byte[] Bytes(int key) => Encoding.ASCII.GetBytes(KeyLoader.Key(key));
}
