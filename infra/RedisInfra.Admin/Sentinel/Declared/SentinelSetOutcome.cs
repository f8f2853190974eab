using System.Collections.Immutable;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>The result of draining or verifying a set.</summary>
/// <param name="Seen">The last observation.</param>
/// <param name="Done">The steps that were taken.</param>
/// <param name="Elapsed">The duration.</param>
public sealed record SentinelSetOutcome(ObservedSet Seen, ImmutableArray<SentinelSetStep> Done, TimeSpan Elapsed);
