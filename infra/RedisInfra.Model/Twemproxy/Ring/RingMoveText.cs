using System.Globalization;
using System.Text;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The text that identifies a move.</summary>
public static class RingMoveText
{
    /// <summary>
    /// Describes both rings as far as they determine the places of keys: without addresses, because a server may get a
    /// new one.
    /// </summary>
    public static string Format(RingPool from, RingPool to)
    {
        var text = new StringBuilder();
        foreach (var pool in new[] { from, to })
        {
            text.Append(CultureInfo.InvariantCulture,
                $"{RingNames.NameOf(pool.Hash)} {RingNames.NameOf(pool.Distribution)} \"{pool.HashTag}\"\n");
            foreach (var server in pool.Servers.Order(RingServerOrder.Instance))
                text.Append(CultureInfo.InvariantCulture, $" {server.Name} {server.Weight}\n");
        }
        return $"{text}";
    }
}
