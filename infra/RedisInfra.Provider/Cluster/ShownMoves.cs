using Pulumi;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>The moves of slots that a preview has shown, as an entry of the <see cref="PlanFile"/>.</summary>
internal sealed class ShownMoves(PlanFile file, Urn urn, ClusterInputs inputs, string resource)
{
    /// <summary>Tells the reader of a shortened plan where the rest is.</summary>
    public const string Hint = "`redisinfra preview --save-plan FILE` saves the slots of every shard";

    /// <summary>Stands for a preview that couldn't say which slots move. The update then plans by itself.</summary>
    private const string Unknown = "unknown";

    /// <summary>With this key, a plan for another declaration is never found.</summary>
    private string Key =>
        $"{inputs.Id} {resource}, {inputs.Spec.Desired.Shards.Length} shards, by {inputs.Spec.Balance}";

    /// <summary>The target in the plan file that is followed; null if there is none.</summary>
    public SlotTarget? Saved => Parse(file.FindFollowed(urn, Key));

    /// <summary>Whether a plan file is followed whose preview had no work for this resource.</summary>
    public bool AreRuledOut => file.Followed is not null && file.FindFollowed(urn, Key) is null;

    public static ShownMoves OfDrain(ProviderEnvironment environment, Urn urn, ClusterInputs inputs) =>
        new(environment.PlanFile, urn, inputs, "drain");

    public static ShownMoves OfTopology(ProviderEnvironment environment, Urn urn, ClusterInputs inputs) =>
        new(environment.PlanFile, urn, inputs, "topology");

    /// <summary>The request of a Topology, which is the same in its preview and in its update.</summary>
    /// <param name="before">The members of the last update.</param>
    public RebalanceRequest RequestFor(DesiredCluster desired, IEnumerable<Member> before) => new(desired)
    {
        Balance = inputs.Spec.Balance,
        CorrectsFill = !AreRuledOut,
        FirstNewShard = before.Max(member => (int?)member.Shard) + 1,
    };

    /// <summary>Stores what a preview shows, unless a saved target must run instead.</summary>
    /// <param name="target">Null if it isn't known yet which slots move.</param>
    public Task KeepAsync(SlotTarget? target, CancellationToken cancellationToken)
    {
        var text = (Saved ?? target)?.ToString() ?? Unknown;
        return file.SaveAsync(urn, Key, text, cancellationToken);
    }

    /// <summary>Stores the result of a preview.</summary>
    /// <exception cref="DiagnosticException">The followed plan doesn't fit the cluster, or lacks the moves.</exception>
    public Task KeepResultAsync(RebalanceResult result, CancellationToken cancellationToken)
    {
        if (result is RebalanceResult.Refused refused && refused.Diagnostics.Any(IsOutdated))
            throw new DiagnosticException(refused.Diagnostics);
        if (result is RebalanceResult.Steps && AreRuledOut)
        {
            throw new DiagnosticException(ServerErrors.PlanOutdated.At(
                inputs.Where, "Slots have to move, and the saved plan doesn't have these moves."));
        }

        return KeepAsync(result.FindTarget(), cancellationToken);

        static bool IsOutdated(Diagnostic refusal) => refusal.Is(ServerErrors.PlanOutdated);
    }

    /// <summary>The target that this command's preview has shown; null if there is none.</summary>
    public async Task<SlotTarget?> FindPreviewedAsync(CancellationToken cancellationToken) =>
        Parse(await file.FindShownAsync(urn, Key, cancellationToken));

    /// <summary>
    /// The target for the update; null if it plans by itself. The ids of the masters are left out, because members
    /// without a volume have got new ids if the update has restarted them.
    /// </summary>
    public async Task<SlotTarget?> FindTargetAsync(CancellationToken cancellationToken)
    {
        var target = Saved ?? await FindPreviewedAsync(cancellationToken);
        return target is null ? null : target with { Masters = [] };
    }

    private SlotTarget? Parse(string? text)
    {
        try
        {
            return text is null or Unknown ? null : SlotTarget.Parse(text);
        }
        catch (FormatException exception)
        {
            throw new DiagnosticException(ServerErrors.PlanUnusable.At(
                inputs.Where, $"The saved moves are damaged: {exception.Message.TrimEnd('.')}."));
        }
    }
}
