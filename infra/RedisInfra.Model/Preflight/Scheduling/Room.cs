using System.Globalization;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>The resources that the scheduler counts: what pods request, or what a node has left.</summary>
public readonly record struct Room(long Millicores, long MemoryBytes, long Pods)
{
    /// <summary>Whether any of the three amounts is larger than in <paramref name="other"/>.</summary>
    public bool Exceeds(Room other) =>
        Millicores > other.Millicores || MemoryBytes > other.MemoryBytes || Pods > other.Pods;

    public Room Plus(Room other) =>
        new(Millicores + other.Millicores, MemoryBytes + other.MemoryBytes, Pods + other.Pods);

    public Room Minus(Room other) =>
        new(Millicores - other.Millicores, MemoryBytes - other.MemoryBytes, Pods - other.Pods);

    /// <summary>The larger value of each amount.</summary>
    public Room Max(Room other) => new(
        Math.Max(Millicores, other.Millicores), Math.Max(MemoryBytes, other.MemoryBytes), Math.Max(Pods, other.Pods));

    public static Room Sum(IEnumerable<Room> parts) => parts.Aggregate(default(Room), (sum, part) => sum.Plus(part));

    /// <summary>Converts amounts in Kubernetes' base units: cores and bytes.</summary>
    public static Room From(decimal cores, decimal bytes, decimal pods) =>
        new((long)Math.Ceiling(cores * 1000), (long)Math.Ceiling(bytes), (long)pods);

    /// <summary>"0.51 CPU and 564.0 MiB of memory".</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{Millicores / 1000m:0.###} CPU and {Amounts.Bytes(MemoryBytes)} of memory");
}
