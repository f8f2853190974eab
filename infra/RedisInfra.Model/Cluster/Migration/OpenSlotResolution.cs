using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>The decisions about all open slots.</summary>
/// <param name="Steps">The safe steps, in order: announce, close, finish.</param>
/// <param name="Refusals">The slots that can't be decided, and why.</param>
/// <param name="Waiting">The information that is still missing, or null.</param>
public sealed record OpenSlotResolution(
    ImmutableArray<OpenSlotStep> Steps, ImmutableArray<Diagnostic> Refusals, string? Waiting);
