using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>Describes plans for forming a cluster.</summary>
public static class FormationFormatter
{
    /// <summary>Counts steps by kind: "2 epochs, 2 slot ranges, 6 meetings".</summary>
    public static string Summary(IEnumerable<FormationStep> steps)
    {
        var parts = steps.GroupBy(Kind).Where(group => group.Key.Length > 0)
            .Select(group => $"{group.Count()} {group.Key}{(group.Count() == 1 ? "" : "s")}");
        return string.Join(", ", parts);
    }

    /// <summary>Describes a new cluster: "will form 3 masters and 3 replicas: slots 0-5460 on a-0-0, …".</summary>
    public static string Plan(DesiredCluster desired)
    {
        var layout = SlotLayout.Even(desired.Shards.Length);
        var replicas = desired.Members.Count() - desired.Shards.Length;
        var shards = desired.Shards.Select(shard => $"slots {layout[shard.Index]} on {shard.Members[0].Name}");
        return $"will form {desired.Shards.Length} masters and {replicas} replicas: {Amounts.List(shards)}";
    }

    /// <summary>Describes a plan.</summary>
    public static string Plan(FormationResult plan, DesiredCluster desired)
    {
        switch (plan)
        {
            case FormationResult.Formed: return "the cluster exists; nothing to do";
            case FormationResult.Adopt adopt:
                return $"will adopt the existing cluster, with {adopt.Differences.Length} difference(s)";
            case FormationResult.NotReady wait: return $"unknown until deployed: {wait.Reason}";
            case FormationResult.Refused refused:
                return $"refused: {string.Join(" ", Excerpt.Merge(refused.Diagnostics))}";
            case FormationResult.Steps { IsResumed: false }: return Plan(desired);
            case FormationResult.Steps steps:
                var slots = steps.Items.OfType<FormationStep.AddSlots>()
                    .Select(step => $"slots {step.Slots} on {step.Member.Name}");
                var joins = steps.Items.OfType<FormationStep.Replicate>()
                    .Select(step => $"{step.Member.Name} replicates {step.Master.Name}");
                var leads = steps.NewMasters
                    .Select(member => $"{member.Name} joins as the master of shard {member.Shard}");
                var parts = slots.Concat(leads).Concat(joins).DefaultIfEmpty(Summary(steps.Items));
                var onlyJoins = !steps.Items.OfType<FormationStep.AddSlots>().Any();
                return $"{(onlyJoins ? "will complete the cluster" : "will finish the half-formed cluster")}: "
                    + Amounts.List(parts, Excerpt.MaxRows);
            default: throw new InvalidOperationException($"bug in RedisInfra: {plan.GetType().Name}");
        }
    }

    private static string Kind(FormationStep step) => step switch
    {
        FormationStep.SetConfig => "setting",
        FormationStep.CopyFunctions => "function copy",
        FormationStep.Reset => "reset",
        FormationStep.SetConfigEpoch => "epoch",
        FormationStep.TakeOver => "takeover",
        FormationStep.AddSlots => "slot range",
        FormationStep.Meet => "meeting",
        FormationStep.Replicate => "replica",
        FormationStep.Forget => "forgotten id",
        _ => "",
    };
}
