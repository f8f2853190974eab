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

    /// <summary>Findings about full servers, about backups, and about what couldn't be checked.</summary>
    public ImmutableArray<string> Findings { get; init; } = [];

    /// <summary>
    /// Warnings about servers that are nearly full, and about a failed backup. They don't make the status fail.
    /// </summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    public bool Ok => Findings.IsEmpty
        && Clusters.All(cluster => cluster.Ok)
        && Servers.All(server => server.Ok)
        && Pools.All(pool => pool.Ok)
        && Sentinels.All(set => set.Ok)
        && Ensembles.All(ensemble => ensemble.Ok);

    public bool IsEmpty =>
        Clusters.IsEmpty && Servers.IsEmpty && Pools.IsEmpty && Sentinels.IsEmpty && Ensembles.IsEmpty
        && Findings.IsEmpty;

    /// <summary>Reads the status of all deployments at the same time.</summary>
    public static async Task<StackStatus> ReadAsync(StackRecords records, CancellationToken cancellationToken)
    {
        var clusters = ReadAllAsync(records.Clusters, ClusterStatusReader.ReadAsync);
        var servers = ReadAllAsync(records.Servers, ServerStatusReader.ReadAsync);
        var pools = ReadAllAsync(records.Pools, PoolStatusReader.ReadAsync);
        var sentinels = Concurrently.SelectAsync(
            records.Sentinels, set => SentinelStatusReader.ReadAsync(set, cancellationToken));
        var ensembles = ReadAllAsync(records.Ensembles, EnsembleStatusReader.ReadAsync);
        var backups = await ReadAllAsync(records.Backups, BackupStatus.ReadAsync);
        var serverFindings = await ServerFindings.FindAsync(records, cancellationToken);
        var bySeverity = serverFindings.Concat(backups.SelectMany(backup => backup.Findings))
            .ToLookup(finding => finding.Severity, finding => $"{finding}");
        return new StackStatus(
            [.. await clusters], [.. await servers], [.. await pools], [.. await sentinels], [.. await ensembles])
        {
            Backups = [.. backups.Select(backup => backup.Status)],
            Findings =
            [
                .. records.Unfinished.Select(name => CommandLineErrors.FirstUpdateUnfinished.At(name).ToString()),
                .. bySeverity[Severity.Error],
            ],
            Warnings = [.. bySeverity[Severity.Warning]],
        };

        Task<TStatus[]> ReadAllAsync<TRecord, TStatus>(
            IEnumerable<TRecord> deployments, Func<TRecord, CancellationToken, Task<TStatus>> read) =>
            Task.WhenAll(deployments.Select(deployment => read(deployment, cancellationToken)));
    }
}
