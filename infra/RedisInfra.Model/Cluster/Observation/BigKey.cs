using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>A key so big that moving it may block both nodes for long.</summary>
/// <param name="Member">The name of the member that holds it.</param>
/// <param name="Slot">The key's slot.</param>
/// <param name="Name">The key's name, shortened and with unprintable bytes escaped.</param>
/// <param name="Bytes">The key's memory in bytes.</param>
public sealed record BigKey(string Member, int Slot, string Name, long Bytes)
{
    /// <summary>The refusal to move it between servers that have room for at most <paramref name="limit"/> bytes.
    /// </summary>
    public Diagnostic Outsized(string where, long limit) => ServerErrors.KeyTooLargeForMemory.At(
        where,
        $"The key {Name} at {Member} takes {Amounts.Bytes(Bytes)} and must move.",
        cause: $"These servers have room to move {Amounts.Bytes(limit)} at once, and a larger key could get one of "
            + "them killed.");
}
