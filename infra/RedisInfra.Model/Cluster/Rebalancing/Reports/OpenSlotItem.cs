namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>Slots that a stopped move left open, in a <see cref="PlanDocument"/>.</summary>
/// <param name="Slots">The slots: <c>7-9,100</c>.</param>
/// <param name="SlotCount">Number of slots.</param>
/// <param name="What">What is done with them, and why.</param>
public sealed record OpenSlotItem(string Slots, int SlotCount, string What);
