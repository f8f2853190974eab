using System.Text;

namespace RedisInfra.Redis.Ring;

/// <summary>nutcracker's order of servers: by the length of their names, then bytewise.</summary>
public sealed class RingServerOrder : IComparer<RingServer>
{
    public static RingServerOrder Instance { get; } = new();

    /// <inheritdoc/>
    public int Compare(RingServer? x, RingServer? y)
    {
        var first = Encoding.UTF8.GetBytes(x?.Name ?? "");
        var second = Encoding.UTF8.GetBytes(y?.Name ?? "");
        if (first.Length != second.Length)
            return first.Length.CompareTo(second.Length);

        return first.AsSpan().SequenceCompareTo(second);
    }
}
