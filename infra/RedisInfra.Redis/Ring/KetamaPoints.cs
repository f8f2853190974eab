using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Redis.Ring;

/// <summary>
/// Computes the points of a ketama ring. The number of a server's points is computed with C's float. In pools of some
/// sizes its rounding costs a server four of its 160 points, so keys also move between servers that stay.
/// </summary>
internal static class KetamaPoints
{
    private const int PointsPerServer = 160;
    private const int PointsPerDigest = 4;

    /// <summary>nutcracker truncates "name-number" to this many bytes.</summary>
    private const int MaxTextBytes = 272;

    /// <summary>
    /// The points of servers in nutcracker's order, sorted. Two servers at the same point stay in order, as with
    /// glibc's qsort, which is stable. musl's isn't, so a proxy on Alpine may choose the other server.
    /// </summary>
    public static ImmutableArray<RingPoint> Compute(ImmutableArray<RingServer> servers)
    {
        uint total = 0;
        foreach (var server in servers)
            total += (uint)server.Weight;
        var points = new List<RingPoint>(servers.Length * PointsPerServer);
        for (var i = 0; i < servers.Length; i++)
        {
            var name = Encoding.UTF8.GetBytes(servers[i].Name);
            var digests = Count(servers[i].Weight, total, servers.Length) / PointsPerDigest;
            for (var number = 0; number < digests; number++)
            {
                var suffix = Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"-{number}"));
                byte[] text = [.. name, .. suffix];
                var digest = MD5.HashData(text.AsSpan(0, Math.Min(text.Length, MaxTextBytes)));
                for (var part = 0; part < PointsPerDigest; part++)
                    points.Add(new RingPoint(BinaryPrimitives.ReadUInt32LittleEndian(digest.AsSpan(part * 4)), i));
            }
        }
        return [.. points.OrderBy(point => point.Value)];
    }

    /// <summary>Number of points of a server. Every step is rounded to a float, as in nutcracker.</summary>
    private static int Count(int weight, uint total, int servers)
    {
        var part = (float)weight / (float)total;
        var scaled = (float)(part * (float)PointsPerServer);
        scaled = (float)(scaled / (float)PointsPerDigest);
        scaled = (float)(scaled * (float)servers);
        var nudged = (float)((double)scaled + 0.0000000001);
        return (int)(uint)(MathF.Floor(nudged) * PointsPerDigest);
    }
}
