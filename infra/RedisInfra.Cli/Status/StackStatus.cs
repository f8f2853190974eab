using System.Collections.Immutable;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>The status of all deployments of a stack.</summary>
internal sealed record StackStatus(
    ImmutableArray<ClusterStatus> Clusters, ImmutableArray<ServerStatus> Servers, ImmutableArray<PoolStatus> Pools,
    ImmutableArray<SentinelStatus> Sentinels, ImmutableArray<EnsembleStatus> Ensembles)
{
    public ImmutableArray<BackupStatus> Backups { get; init; } = [];

    /// <summary>Findings about full servers, about backups, and about what couldn't be looked at.</summary>
    public ImmutableArray<string> Findings { get; init; } = [];

    /// <summary>Findings about servers that are nearly full, and a backup that failed. All is still ok.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    public bool Ok => Clusters.All(one => one.Ok) && Servers.All(one => one.Ok) && Pools.All(one => one.Ok)
        && Sentinels.All(one => one.Ok) && Ensembles.All(one => one.Ok) && Findings.IsEmpty;

    public bool IsEmpty =>
        Clusters.IsEmpty && Servers.IsEmpty && Pools.IsEmpty && Sentinels.IsEmpty && Ensembles.IsEmpty
        && Findings.IsEmpty;

    /// <summary>Reads the status of all at the same time.</summary>
    public static async Task<StackStatus> ReadAsync(StackRecords records, CancellationToken cancellationToken)
    {
        var clusters = Task.WhenAll(records.Clusters.Select(
            one => ClusterStatusReader.ReadAsync(one, cancellationToken)));
        var servers = Task.WhenAll(records.Servers.Select(one => ServerStatusReader.ReadAsync(one, cancellationToken)));
        var pools = Task.WhenAll(records.Pools.Select(one => PoolStatusReader.ReadAsync(one, cancellationToken)));
        var sentinels = Concurrently.SelectAsync(
            records.Sentinels, one => SentinelStatusReader.ReadAsync(one, cancellationToken));
        var ensembles = Task.WhenAll(records.Ensembles.Select(
            one => EnsembleStatusReader.ReadAsync(one, cancellationToken)));
        var backups = await Task.WhenAll(records.Backups.Select(one => BackupStatus.ReadAsync(one, cancellationToken)));
        var found = (await ServerFindings.FindAsync(records, cancellationToken))
            .Concat(backups.SelectMany(one => one.Findings))
            .ToLookup(finding => finding.Severity, finding => $"{finding}");
        return new StackStatus(
            [.. await clusters], [.. await servers], [.. await pools], [.. await sentinels], [.. await ensembles])
        {
            Backups = [.. backups.Select(one => one.Status)],
            Findings =
            [
                .. records.Unfinished.Select(name => CommandLineErrors.FirstUpdateUnfinished.At(name).ToString()),
                .. found[Severity.Error],
            ],
            Warnings = [.. found[Severity.Warning]],
        };
    }
}
