using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>What a successful verification saw.</summary>
/// <param name="Observed">Every member's own view; they agree.</param>
/// <param name="Warnings">The health findings that aren't errors.</param>
/// <param name="ShardsWritten">On how many shards a client wrote and read.</param>
/// <param name="Elapsed">How long it took.</param>
public sealed record VerificationReport(
    ObservedCluster Observed, ImmutableArray<HealthFinding> Warnings, int ShardsWritten, TimeSpan Elapsed);
