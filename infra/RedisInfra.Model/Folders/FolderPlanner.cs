using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Folders;

/// <summary>
/// Decides which installation a group of servers continues, and what becomes of folders that don't fit. Pure.
/// </summary>
public static class FolderPlanner
{
    private const int MaxNamed = 4;

    /// <param name="subject">The deployment in messages.</param>
    /// <param name="survey">What was found.</param>
    /// <param name="declared">The configuration of the servers.</param>
    /// <param name="allowed">The argument AllowDataLoss.</param>
    public static FolderPlan Plan(string subject, FolderSurvey survey, DeclaredServers declared, string allowed)
    {
        var words = Consent.Words(allowed);
        var assignment = Continue(survey, words);
        List<FolderPermit> permits = [.. assignment.Permits];
        List<Diagnostic> refusals = [];
        List<Effect> effects = [];

        var groups = GroupMisfits(survey, assignment, declared);
        var discarded = groups.Where(group => !group.IsInUse && words.Contains(group.CodeFor(FolderAction.Discard)));
        var discardedFolders = discarded.SelectMany(group => group.Folders).ToHashSet();
        foreach (var group in groups)
        {
            if (group.IsInUse)
            {
                refusals.Add(InUse(subject, group));
            }
            else if (Decision(group, words, declared) is var (action, code))
            {
                permits.AddRange(group.Folders.Select(
                    folder => new FolderPermit(FolderRules.IdOf(folder), group.Misfit.Kind, action, code)));
                effects.Add(EffectOf(group, action));
            }
            else if (!group.Folders.All(discardedFolders.Contains))
            {
                refusals.Add(Undecided(subject, group));
            }
        }

        var checkedMaxMemory = survey.Current?.CheckedMaxMemory ?? [];
        return new(assignment with { Permits = permits, CheckedMaxMemory = checkedMaxMemory }, refusals, effects);
    }

    /// <summary>The assignment before any new permit. Permits stay, so that an interrupted update continues.</summary>
    private static FolderAssignment Continue(FolderSurvey survey, string[] words)
    {
        var current = survey.Current;
        IEnumerable<string> clusters = current is null ? [] : [.. current.FormerClusters, current.Owner.Cluster];
        var assignment = new FolderAssignment(survey.Owner, survey.NewInstallation)
        {
            FormerClusters = [.. clusters.Union(survey.FormerClusters).Except([survey.Owner.Cluster])],
            Permits = [.. current?.Permits.Where(permit => words.Contains(permit.Code)) ?? []],
        };
        return assignment with
        {
            Installation = current?.Installation ?? FindInstallation(survey, assignment) ?? survey.NewInstallation,
        };
    }

    /// <summary>The installation of the members that serve, or else the latest one that has left data.</summary>
    private static string? FindInstallation(FolderSurvey survey, FolderAssignment assignment) => survey.Folders
        .Where(folder => folder.IsAccepted || folder.DataFiles is not null)
        .Where(folder => folder.Record is { } record && assignment.Owns(record))
        .OrderByDescending(folder => folder.IsAccepted)
        .ThenByDescending(folder => folder.Record!.Installation, StringComparer.Ordinal)
        .Select(folder => folder.Record!.Installation)
        .FirstOrDefault();

    /// <summary>Folders with the same origin and the same kind of misfit get one message and one decision.</summary>
    private static List<MisfitGroup> GroupMisfits(
        FolderSurvey survey, FolderAssignment assignment, DeclaredServers declared)
    {
        var waiting = survey.Folders.Where(folder => !folder.IsAccepted)
            .OrderBy(folder => folder.Member, StringComparer.Ordinal)
            .ThenBy(folder => folder.Path, StringComparer.Ordinal);
        var misfits = waiting.SelectMany(
            folder => FolderRules.Unpermitted(folder, assignment, declared),
            (folder, misfit) => (Folder: folder, Misfit: misfit));
        return
        [
            .. misfits
                .GroupBy(found => (found.Misfit.Kind, found.Folder.Record?.Owner, found.Folder.Record?.Installation))
                .Select(group => new MisfitGroup(
                    survey.Owner, group.First().Misfit, [.. group.Select(found => found.Folder)])),
        ];
    }

    private static (FolderAction Action, string Code)? Decision(
        MisfitGroup group, string[] words, DeclaredServers declared)
    {
        foreach (var action in (FolderAction[])[FolderAction.Discard, FolderAction.Adopt])
        {
            if (words.Contains(group.CodeFor(action)))
                return (action, group.CodeFor(action));
        }

        // A cache may evict its own keys, but that gives it no right to the files of others.
        var evictsAnyKey = declared.Policy.StartsWith("allkeys", StringComparison.Ordinal);
        var isEviction = group.Misfit.Kind == MisfitKind.AboveMaxMemory && evictsAnyKey;
        return isEviction && words.Contains(Consent.Always) ? (FolderAction.Adopt, Consent.Always) : null;
    }

    private static Effect EffectOf(MisfitGroup group, FolderAction action)
    {
        if (action == FolderAction.Discard)
            return new(EffectKind.DataLoss, $"the old files of {group.Members} are set aside: {group.Misfit.Reason}");
        var kind = group.Misfit.Kind == MisfitKind.AboveMaxMemory ? EffectKind.DataLoss : EffectKind.Data;
        return new(kind, $"the old files of {group.Members} are adopted, although {group.Misfit.Reason}");
    }

    private static Diagnostic InUse(string subject, MisfitGroup group) => new(
        "RI4834", subject, group.Subject, $"{group.Misfit.Reason}, and a server is using the folder right now",
        "No server was started on it. Give this deployment another name, or other storage");

    private static Diagnostic Undecided(string subject, MisfitGroup group)
    {
        var (code, remedy) = group.Misfit.Kind switch
        {
            MisfitKind.OtherOwner => (
                "RI4830", "If that deployment still exists, give this one another name, or other storage"),
            MisfitKind.OtherInstallation => (
                "RI4831", "The old data doesn't belong together with the data of the other members"),
            MisfitKind.NoRecord => (
                "RI4832", "If another server may still use the files, give this deployment other storage"),
            _ => ("RI4833", "Declare the image, the memory and the databases that the data was written with"),
        };
        var choice = DestructiveAdvice.AdoptOrDiscard(
            group.Data, group.CodeFor(FolderAction.Adopt), group.CodeFor(FolderAction.Discard));
        var fix = $"No server was started on it. {remedy}. {choice}";
        return new(code, subject, group.Subject, group.Misfit.Reason, fix);
    }

    /// <param name="Owner">The deployment that would use the folders.</param>
    /// <param name="Misfit">The misfit of the first folder.</param>
    /// <param name="Folders">The folders.</param>
    private sealed record MisfitGroup(FolderOwner Owner, Misfit Misfit, IReadOnlyList<FolderReport> Folders)
    {
        /// <summary>A former pod of the member itself may still be stopping. Its successor waits for that.</summary>
        public bool IsInUse =>
            Misfit.Kind is MisfitKind.OtherOwner or MisfitKind.NoRecord && Folders.Any(folder => folder.IsInUse);

        public string Members => Amounts.List(Folders.Select(folder => folder.Member).Distinct(), MaxNamed);

        public string Data => Folders.All(folder => folder.Record?.Needs is not null)
            ? $"their {Amounts.Count(Folders.Sum(folder => folder.Record!.Needs!.Keys), "key")}"
            : "their data";

        public string Subject => Folders.Count == 1
            ? $"{Members} would start on the existing folder {Folders[0].Path}"
            : $"{Members} would start on existing folders, such as {Folders[0].Path} of {Folders[0].Member}";

        /// <summary>The code is only valid for these folders as they are now, and for this deployment.</summary>
        public string CodeFor(FolderAction action)
        {
            var prefix = action == FolderAction.Discard ? Consent.DiscardPrefix : Consent.AdoptPrefix;
            string[] scope = [Owner.Cluster, Owner.Namespace, Owner.Deployment, $"{Misfit.Kind}"];
            return prefix + Consent.Hash([.. scope, .. Folders.Select(FolderRules.IdOf)]);
        }
    }
}
