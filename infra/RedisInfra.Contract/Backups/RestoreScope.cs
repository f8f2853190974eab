using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>
/// The shards and databases that a restore fills. The command <c>restore</c> names them, and its restore is partial:
/// it adds keys beside the keys that are there, and sends no write to other shards or databases. The setting
/// <c>restore</c> names none, and fills a deployment that has no keys.
/// </summary>
public sealed record RestoreScope
{
    /// <summary>The numbers of the shards, as the deployment is declared now; empty for all shards.</summary>
    public IReadOnlyList<int> Shards { get; init; } = [];

    /// <summary>The numbers of the databases; empty for all databases.</summary>
    public IReadOnlyList<int> Databases { get; init; } = [];

    public bool IsPartial() => Shards.Count > 0 || Databases.Count > 0;

    public bool HasDatabase(int database) => Databases.Count == 0 || Databases.Contains(database);

    /// <summary>Whether functions are restored. They belong to a whole server, and not to a database.</summary>
    public bool HasLibraries() => Databases.Count == 0;

    /// <summary>Whether the shard with this name is filled.</summary>
    public bool HasShard(BackupSettings settings, string shard) =>
        Shards.Count == 0 || Shards.Contains(settings.ShardNames().IndexOf(shard));

    /// <summary>Finds the numbers that the deployment doesn't have.</summary>
    public IEnumerable<Diagnostic> Check(BackupSettings settings)
    {
        var shards = settings.CountShards();
        foreach (var shard in Shards.Where(shard => shard < 0 || shard >= shards))
            yield return Unknown("shard", shard, shards);
        foreach (var database in Databases.Where(database => database < 0 || database >= settings.Restore!.Databases))
            yield return Unknown("database", database, settings.Restore!.Databases);

        Diagnostic Unknown(string noun, int number, int count) => SharedErrors.NoSuchShard.At(
            settings.Deployment, $"There is no {noun} {number}: the deployment has {Amounts.Count(count, noun)}.");
    }

    /// <summary>Adds to a plan what a partial restore fills, and what its user must know.</summary>
    /// <param name="plan">The plan for the files.</param>
    /// <param name="settings">The deployment.</param>
    /// <param name="manifest">The backup; null for plain files.</param>
    /// <exception cref="DiagnosticException">The backup has nothing for the named databases.</exception>
    public RestorePlan Narrow(RestorePlan plan, BackupSettings settings, BackupManifest? manifest)
    {
        if (!IsPartial())
            return plan;
        var backedUp = manifest?.Files.SelectMany(file => file.Databases);
        if (Databases.Count > 0 && backedUp?.Any(HasDatabase) == false)
        {
            throw new DiagnosticException(SharedErrors.NoSuchShard.At(
                settings.Deployment, $"Backup {plan.Id} has no keys in {Describe()}.",
                remedy: "Correct the databases, or choose a backup from before the loss."));
        }

        var deletedKeys = $"No existing key is overwritten, but keys that clients have deleted from {Describe()} since "
            + "the backup come back.";
        var warnings = plan.Warnings.Prepend(deletedKeys).ToList();
        var leavesShardsOut = Shards.Count > 0 && Shards.Count < settings.CountShards();
        if (leavesShardsOut && manifest is not null && manifest.Files.Count != settings.CountShards())
        {
            warnings.Add($"The backup has {Amounts.Count(manifest.Files.Count, "shard")}, and the deployment has "
                + $"{settings.CountShards()}. If slots or the ring have changed since the loss, other shards lack "
                + "keys too, and must be restored as well.");
        }

        return plan with { Summary = $"the keys of {Describe()} from {plan.Summary}", Warnings = warnings };
    }

    /// <summary>"shard 2", "databases 0, 3" or "database 1 of shards 0, 2"; "" unless the restore is partial.</summary>
    public string Describe()
    {
        string[] parts = [Name("database", Databases), Name("shard", Shards)];
        return string.Join(" of ", parts.Where(part => part != ""));

        static string Name(string noun, IReadOnlyList<int> numbers) => numbers.Count switch
        {
            0 => "",
            1 => $"{noun} {numbers[0]}",
            _ => $"{noun}s {string.Join(", ", numbers.Order())}",
        };
    }
}
