using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>A key so big that moving it may block both nodes for long.</summary>
/// <param name="Member">The name of the member that holds it.</param>
/// <param name="Slot">Its slot.</param>
/// <param name="Name">Its name, shortened and with unprintable bytes escaped.</param>
/// <param name="Bytes">Its memory in bytes.</param>
public sealed record BigKey(string Member, int Slot, string Name, long Bytes)
{
    /// <summary>The code of <see cref="Outsized"/>.</summary>
    public const string OutsizedCode = "RI3217";

    /// <summary>The refusal to move it between servers that have room for at most <paramref name="limit"/> bytes.
    /// </summary>
    public Diagnostic Outsized(string where, long limit) => new(
        OutsizedCode, where, $"key {Name} at {Member} takes {Amounts.Bytes(Bytes)} and must move",
        $"these servers have room to move {Amounts.Bytes(limit)} at once: a larger key could get one of them killed",
        "Split the key, or declare more memory in an up of its own first");
}
