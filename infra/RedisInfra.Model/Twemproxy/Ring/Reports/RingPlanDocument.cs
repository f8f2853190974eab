using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring.Reports;

/// <summary>A ring's plan as data for programs.</summary>
/// <param name="Kind">same, steps or refused.</param>
public sealed record RingPlanDocument(string Kind)
{
    /// <summary>The share of all hashes that moves, up to 1: the least possible for this change.</summary>
    public double Share { get; init; }

    /// <summary>Number of keys to move; null if not counted.</summary>
    public long? Keys { get; init; }

    /// <summary>Estimated number of bytes to move; null if not counted.</summary>
    public long? Bytes { get; init; }

    /// <summary>Number of keys of all servers; null if not counted.</summary>
    public long? TotalKeys { get; init; }

    /// <summary>The moves.</summary>
    public ImmutableArray<RingMoveItem> Moves { get; init; } = [];

    /// <summary>The reasons for a refusal.</summary>
    public ImmutableArray<FindingItem> Refusals { get; init; } = [];

    /// <summary>Findings that don't prevent the change.</summary>
    public ImmutableArray<FindingItem> Warnings { get; init; } = [];

    /// <summary>Converts a result.</summary>
    public static RingPlanDocument Of(RingResult result) => result switch
    {
        RingResult.Steps { Plan: var plan } => new RingPlanDocument("steps")
        {
            Share = Math.Round(plan.Share, 6),
            Keys = plan.TotalKeys is null ? null : plan.Keys,
            Bytes = plan.TotalKeys is null ? null : plan.Bytes,
            TotalKeys = plan.TotalKeys,
            Moves = [.. plan.Moves.Select(move => RingMoveItem.Of(move, isCounted: plan.TotalKeys is not null))],
            Warnings = Items(plan.Warnings),
        },
        RingResult.Refused refused => new RingPlanDocument("refused") { Refusals = Items(refused.Diagnostics) },
        _ => new RingPlanDocument("same") { Warnings = Items(((RingResult.Same)result).Warnings) },
    };

    private static ImmutableArray<FindingItem> Items(ImmutableArray<Diagnostic> found) =>
        [.. found.Select(FindingItem.Of)];
}
