using System.Text;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>nutcracker's order of servers: by the length of their names, then bytewise.</summary>
internal sealed class RingServerOrder : IComparer<RingServer>
{
    public static RingServerOrder Instance { get; } = new();

    /// <inheritdoc/>
    public int Compare(RingServer? x, RingServer? y)
    {
        var one = Encoding.UTF8.GetBytes(x?.Name ?? "");
        var other = Encoding.UTF8.GetBytes(y?.Name ?? "");
        return one.Length != other.Length ? one.Length.CompareTo(other.Length) : one.AsSpan().SequenceCompareTo(other);
    }
}
