using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>
/// A restore that may have written only a part of its keys. The Secret with the record of the restore says so, and
/// backups and <c>status</c> trust nothing else: an application can create and delete a marker in a server.
/// </summary>
public static class UnfinishedRestore
{
    /// <summary>The last part of the names of a restore's Secret, Job and ServiceAccount.</summary>
    public const string Role = "restore";

    /// <summary>The finding of <c>status</c> for a declared restore of which no write is recorded.</summary>
    /// <param name="where">The restore.</param>
    public static Diagnostic Unconfirmed(string where) => SharedErrors.RestoreUnfinished.At(
        where, "There is no record that the declared restore has finished, so keys may be missing.",
        cause: "It was refused or has failed, the update hasn't reached it, or the Secret with its record was deleted.",
        remedy: "Run redisinfra preview, which says whether up would run the restore, and then run up. If the restore "
            + "has finished, or to give it up, remove restore first.");

    /// <summary>
    /// The finding for an update whose backup was refused. Usually it is a warning, because only an update can finish
    /// the restore or give it up. A change that moves keys must wait: clients may have written keys that no backup has.
    /// </summary>
    /// <param name="where">The deployment.</param>
    /// <param name="why">Why the update needs a backup.</param>
    /// <param name="movesKeys">Whether the update removes shards or changes the ring.</param>
    public static Diagnostic BeforeChange(string where, string why, bool movesKeys)
    {
        var text = $"A backup is needed because {why}, but none can be taken while a restore is unfinished.";
        if (movesKeys)
        {
            return SharedErrors.RestoreUnfinished.At(
                where, $"{text} No pod was restarted, and no key was moved.",
                remedy: "Roll back the change of the shards or the ring, and run up: that finishes the restore, or "
                    + "gives it up if you remove restore. Then make the change again.");
        }

        var finding = SharedErrors.RestoreUnfinished.At(
            where, $"{text} The update goes on without a backup.",
            remedy: "Run redisinfra backup run when this update has succeeded.");
        return finding with { Severity = Severity.Warning };
    }

    /// <summary>
    /// The warning for a restore that is removed before its Job has succeeded; null if it wrote nothing.
    /// </summary>
    /// <param name="where">The restore.</param>
    /// <param name="summary">The summary of its plan.</param>
    /// <param name="scope">The shards and databases that it should fill.</param>
    /// <param name="partlyRestored">The servers that are known to have only a part of its keys.</param>
    /// <param name="haveAllAnswered">Whether each server has said whether it has a marker.</param>
    public static Diagnostic? Removed(
        string where, string summary, RestoreScope scope, IReadOnlyList<string> partlyRestored, bool haveAllAnswered)
    {
        if (partlyRestored.Count == 0 && haveAllAnswered)
            return null;

        var state = partlyRestored.Count > 0
            ? $"{Amounts.List(partlyRestored)} may have only some of its keys"
            : "it isn't known whether it wrote any keys, because not all servers answer";
        var finding = SharedErrors.RestoreUnfinished.At(
            where, $"The restore of {summary} is removed, and {state}.",
            remedy: $"New backups will have the keys that are there. {HowToAddKeys(scope)}");
        return finding with { Severity = Severity.Warning };
    }

    /// <summary>The warning for such a restore if no server exists, as at the end of a destroy.</summary>
    /// <param name="where">The restore.</param>
    /// <param name="summary">The summary of its plan.</param>
    /// <param name="scope">The shards and databases that it should fill.</param>
    public static Diagnostic RemovedWithoutServers(string where, string summary, RestoreScope scope)
    {
        var finding = SharedErrors.RestoreUnfinished.At(
            where, $"The restore of {summary} is removed before it has finished, and no server is left.",
            remedy: "This only matters if servers start on the same volumes again, which may have only some of its "
                + $"keys. {HowToAddKeys(scope)}");
        return finding with { Severity = Severity.Warning };
    }

    /// <summary>
    /// Corrects a refusal that follows an unfinished restore. A shard may then lack keys although it doesn't look
    /// emptied, so the comparison would name too few shards.
    /// </summary>
    /// <param name="findings">The findings of the refusal.</param>
    /// <param name="where">The restore.</param>
    /// <param name="unfinished">The summary of the restore that has begun.</param>
    public static IReadOnlyList<Diagnostic> CorrectRefusal(
        IEnumerable<Diagnostic> findings, string where, string unfinished) =>
    [
        .. findings.Where(finding => !finding.Is(SharedErrors.KeysLookLost)),
        SharedErrors.RestoreUnfinished.At(
            where, $"The keys may be from the restore of {unfinished}, which hasn't finished.",
            remedy: "To add the missing keys, list all shards that it should have filled in restore.shards. If that "
                + "restore had restore.databases, declare the same databases, too."),
    ];

    /// <summary>Only a partial restore adds keys to servers that have some.</summary>
    private static string HowToAddKeys(RestoreScope scope)
    {
        var arguments = (scope.Shards.Count, scope.Databases.Count) switch
        {
            (0, 0) => "all shards in restore.shards",
            (_, 0) => "the same restore.shards",
            (0, _) => "the same restore.databases",
            _ => "the same restore.shards and restore.databases",
        };
        return $"To add missing keys, declare the restore again, with the id of that backup and with {arguments}.";
    }
}
