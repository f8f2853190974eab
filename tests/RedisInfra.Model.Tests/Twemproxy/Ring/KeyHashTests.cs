using System.Text;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

/// <summary>Known values; Redis.Tests has the proof against a real nutcracker.</summary>
public sealed class KeyHashTests
{
    /// <summary>What nutcracker's own tests (src/test_all.c) and libmemcached's expect.</summary>
    [Theory]
    [InlineData(RingHash.OneAtATime, 2297466611)]
    [InlineData(RingHash.Md5, 3195025439)]
    [InlineData(RingHash.Crc16, 3662830516)]
    [InlineData(RingHash.Crc32, 10542)]
    [InlineData(RingHash.Crc32a, 2838417488)]
    [InlineData(RingHash.Fnv1Bits32, 67176023)]
    [InlineData(RingHash.Fnv1aBits32, 280767167)]
    [InlineData(RingHash.Fnv1Bits64, 473199127)]
    [InlineData(RingHash.Fnv1aBits64, 1488911807)]
    [InlineData(RingHash.Hsieh, 3738850110)]
    [InlineData(RingHash.Jenkins, 1442444624)]
    [InlineData(RingHash.Murmur, 4142305122)]
    public void Of_Apple_IsNutcrackersValue(RingHash hash, uint expected) =>
        Assert.Equal(expected, KeyHash.Compute(hash, "apple"u8));

    [Fact]
    public void Ketama_PointsOfAServer_AreNutcrackersValues()
    {
        // "server1-8" gives four points, the first and the last of which these are.
        var points = KetamaPoints.Compute([new RingServer("server1", "server1", 6379, 1)]).Select(point => point.Value);

        Assert.Equal([2667054752, 3853726576], points.Where(value => value is 3853726576 or 2667054752));
    }

    [Fact]
    public void Of_AnyHash_StaysBelowItsMaximumAndIsZeroForNothing()
    {
        foreach (var hash in Enum.GetValues<RingHash>())
        {
            Assert.Equal(0u, KeyHash.Compute(hash, []));
            for (var i = 0; i < 200; i++)
            {
                var key = Encoding.UTF8.GetBytes($"{new string('é', i % 30)}{i}");
                Assert.InRange(KeyHash.Compute(hash, key), 0u, KeyHash.MaxOf(hash));
            }
        }
    }
}
