using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>The problems of a cluster: those to repair now, and those that need a person.</summary>
/// <param name="Steps">The steps that are safe now. Observe again afterwards: more may have become certain.</param>
/// <param name="UnrepairedProblems">Problems that aren't repaired: why, and what to do about them.</param>
/// <param name="Waiting">The problem that still settles by itself, as a clause; null if there is none.</param>
public sealed record RepairPlan(
    ImmutableArray<RepairStep> Steps, ImmutableArray<Diagnostic> UnrepairedProblems, string? Waiting)
{
    /// <summary>Whether there is no problem left.</summary>
    public bool IsSound =>
        Steps.IsEmpty && Waiting is null && UnrepairedProblems.All(finding => finding.Severity != Severity.Error);
}

/// <summary>A repair that can't lose a key. It may be repeated.</summary>
/// <param name="Reason">The reason, as a clause.</param>
public abstract record RepairStep(string Reason)
{
    /// <summary><c>CLUSTER MEET</c> at a node that doesn't know another one of its cluster, or its address.</summary>
    /// <param name="At">The node that runs the command.</param>
    /// <param name="Other">The node that it doesn't know.</param>
    /// <param name="Ip">The IP at which others reach that node.</param>
    /// <param name="Port">Its port for clients.</param>
    /// <param name="BusPort">Its port for the cluster bus.</param>
    public sealed record Meet(Member At, Member Other, string Ip, int Port, int BusPort)
        : RepairStep($"{At.Name} doesn't know the address of {Other.Name}, which is in the same cluster");

    /// <summary>Finishes, closes or announces slots that a stopped move left open.</summary>
    /// <param name="Items">The steps, derived from the nodes' state.</param>
    public sealed record FinishOpenSlots(ImmutableArray<OpenSlotStep> Items)
        : RepairStep($"a stopped move left slots {SlotSet.FromSlots(Items.Select(item => item.Slot))} open");

    /// <summary><c>CONFIG SET cluster-allow-replica-migration yes</c>, which a run had set to no.</summary>
    /// <param name="Member">The member that has a marker of that change.</param>
    public sealed record AllowReplicaMigration(Member Member)
        : RepairStep($"a killed run left cluster-allow-replica-migration set to no at {Member.Name}");

    /// <summary><c>CLUSTER REPLICATE</c>.</summary>
    /// <param name="Replica">The replica that changes its master; its copy isn't needed where it is.</param>
    /// <param name="Master">The new master.</param>
    /// <param name="Why">The reason, as a clause.</param>
    public sealed record Replicate(Member Replica, Member Master, string Why) : RepairStep(Why);
}
