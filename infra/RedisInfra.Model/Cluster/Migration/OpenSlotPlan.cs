using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>
/// Plans what to do with slots that a stopped move left open, from the state of the nodes alone. Refuses instead of
/// guessing where either of two nodes could hold the only acknowledged value of a key.
/// </summary>
public static class OpenSlotPlan
{
    /// <summary>
    /// Whether a master has an open slot. A replica's open slots are copies of its master's (Valkey 8) or mean nothing.
    /// </summary>
    public static bool IsOpen(ObservedCluster observed) =>
        observed.Live.Any(view => view.Self.IsMaster && !view.Self.OpenSlots.IsEmpty);

    /// <summary>
    /// Finds masters that hold keys of open slots but aren't part of the move. They matter if the owner lacks one of
    /// these keys.
    /// </summary>
    public static ImmutableArray<OpenSlotBystander> Bystanders(ObservedCluster observed, OpenSlotCounts counts)
    {
        var input = OpenSlotInput.Create(observed);
        var bystanders = ImmutableArray.CreateBuilder<OpenSlotBystander>();
        foreach (var open in input.Cases.Where(open => open.Claimants.Length > 0))
        {
            var holders = input.Masters.Where(view => counts.KeysAt(view.Member.Name, open.Slot) > 0);
            foreach (var holder in holders.Where(view => !open.Claimants.Contains(view)))
            {
                var takesPart = open.Ends.Any(end => end.At == holder || end.PeerMaster == holder);
                if (!takesPart || open.IsOpenedByStart(holder, counts))
                    bystanders.Add(new OpenSlotBystander(open.Slot, holder.Member, open.Claimants[0].Member));
            }
        }

        return bystanders.ToImmutable();
    }

    /// <summary>Decides what to do with every open slot.</summary>
    /// <param name="observed">The members' own views.</param>
    /// <param name="counts">The number of keys that every master holds of these slots.</param>
    /// <param name="successors">For the ids of dead members, the masters that have replaced them.</param>
    public static OpenSlotResolution Resolve(
        ObservedCluster observed, OpenSlotCounts counts, ImmutableDictionary<NodeId, NodeId>? successors = null)
    {
        var input = OpenSlotInput.Create(observed, successors);
        var verdicts = new OpenSlotVerdicts(input);
        foreach (var open in input.Cases)
            OpenSlotEvidence.Judge(input, open, counts, verdicts);
        return verdicts.ToResolution();
    }
}

/// <summary>The decisions about all open slots.</summary>
/// <param name="Steps">The safe steps, in order: announce, close, finish.</param>
/// <param name="Refusals">The slots that can't be decided, and why.</param>
/// <param name="Waiting">The information that is still missing, or null.</param>
public sealed record OpenSlotResolution(
    ImmutableArray<OpenSlotStep> Steps, ImmutableArray<Diagnostic> Refusals, string? Waiting);

/// <summary>A master that holds keys of an open slot but takes no part in its move.</summary>
/// <param name="Member">The master.</param>
/// <param name="Owner">The owner of the slot, by the highest config epoch.</param>
public sealed record OpenSlotBystander(int Slot, Member Member, Member Owner);
