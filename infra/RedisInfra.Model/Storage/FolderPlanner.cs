using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Storage;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Storage;

/// <summary>
/// Decides which installation a group of servers continues, and what becomes of folders that don't fit. Pure.
/// </summary>
public static class FolderPlanner
{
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
            else if (Decision(group, words, declared) is { } decision)
            {
                permits.AddRange(group.Folders.Select(folder =>
                    new FolderPermit(FolderRules.IdOf(folder), group.Misfit.Kind, decision.Action, decision.Code)));
                effects.Add(EffectOf(group, decision.Action));
            }
            else if (!group.Folders.All(discardedFolders.Contains))
            {
                refusals.Add(Undecided(subject, group, declared));
            }
        }

        if (FindMissingShards(survey, assignment, declared) is [_, ..] missing)
        {
            var names = Amounts.List(missing);
            var code = Consent.DiscardPrefix + Consent.Hash([assignment.Installation, .. missing]);
            if (words.Contains(code) || words.Contains(Consent.Always))
                effects.Add(new(EffectKind.DataLoss, $"the data folders of {names} are gone, with their keys"));
            else
                refusals.Add(MissingShards(subject, names, code));
        }

        var checkedMaxMemory = survey.Current?.CheckedMaxMemory ?? [];
        assignment = assignment with { Permits = permits, CheckedMaxMemory = checkedMaxMemory };
        if (FindNeededServers(survey, assignment, declared) is { } needed)
            refusals.Add(TooFewServers(subject, survey.Members.Count, needed));
        return new(assignment, refusals, effects);
    }

    /// <summary>The assignment before any new permit. Permits stay, so that an interrupted update continues.</summary>
    private static FolderAssignment Continue(FolderSurvey survey, string[] words)
    {
        var current = survey.Current;
        IEnumerable<string> clusters = current is null ? [] : [.. current.FormerClusters, current.Owner.Cluster];
        var assignment = new FolderAssignment(survey.Owner, survey.NewInstallation)
        {
            Members = survey.Members,
            FormerClusters = [.. clusters.Union(survey.FormerClusters).Except([survey.Owner.Cluster])],
            Permits = [.. current?.Permits.Where(permit => words.Contains(permit.Code)) ?? []],
        };
        return assignment with
        {
            Installation = current?.Installation ?? FindInstallation(survey, assignment) ?? survey.NewInstallation,
        };
    }

    /// <summary>
    /// The installation of the members that are serving, or else the latest installation that has left data; null if
    /// there is neither.
    /// </summary>
    private static string? FindInstallation(FolderSurvey survey, FolderAssignment assignment) => survey.Folders
        .Where(folder => folder.IsAccepted || folder.DataFiles is not null)
        .Where(folder => folder.Record is { } record && assignment.Owns(record))
        .OrderByDescending(folder => folder.IsAccepted)
        .ThenByDescending(folder => folder.Record!.Installation, StringComparer.Ordinal)
        .Select(folder => folder.Record!.Installation)
        .FirstOrDefault();

    /// <summary>
    /// The members whose folders are gone when a destroyed deployment is deployed again on the folders of the others.
    /// Without replicas, their shards would serve without their keys.
    /// </summary>
    private static string[] FindMissingShards(
        FolderSurvey survey, FolderAssignment assignment, DeclaredServers declared)
    {
        if (survey.Current is not null || declared.HasReplicas || !declared.Persists)
            return [];
        var formerMembers = survey.Folders.Select(folder => folder.Record)
            .Where(record => record?.Installation == assignment.Installation)
            .SelectMany(record => record!.Members ?? []);
        var present = survey.Folders.Where(folder => folder.Record is not null || folder.DataFiles is not null);
        return [.. survey.Members.Intersect(formerMembers).Except(present.Select(folder => folder.Member))];
    }

    private static Diagnostic MissingShards(string subject, string members, string code) =>
        StorageErrors.FolderMissing.At(
            subject, $"The data folders of {members} are missing or empty, and no replica has their keys.",
            remedy: "No server was started. Check that these volumes or folders are in their place. "
                + $"{AgentAdvice.AllowLoss($"the keys that {members} had", code)}.");

    /// <summary>
    /// The former size of a destroyed ensemble, if the declared servers are no majority in any list of voters that they
    /// would start with; otherwise null.
    /// </summary>
    private static int? FindNeededServers(FolderSurvey survey, FolderAssignment assignment, DeclaredServers declared)
    {
        if (survey.Current is not null || survey.Folders.Any(folder => folder.IsAccepted))
            return null;
        var lists = survey.Folders
            .Where(folder => folder is { DataFiles: not null, Voters.Count: > 0 })
            .Where(folder => FolderRules.Decide(folder, assignment, declared) is FolderAction.Use or FolderAction.Adopt)
            .Select(folder => folder.Voters!)
            .ToList();
        var hasMajority = lists.Exists(voters => 2 * voters.Count(id => id <= survey.Members.Count) > voters.Count);
        if (lists.Count == 0 || hasMajority)
            return null;

        // An interrupted resize leaves an even number of voters, which can't be declared.
        var highestId = lists.Max(voters => voters.Max());
        return int.IsOddInteger(highestId) ? highestId : highestId + 1;
    }

    private static Diagnostic TooFewServers(string subject, int declared, int needed) =>
        StorageErrors.TooFewFormerVoters.At(
            subject,
            "The existing volumes have the files of a larger ensemble, which can't elect a leader with only "
                + $"{Amounts.Count(declared, "server")}.",
            remedy: $"No server was started. Declare {needed} servers, and run up. Scale in when the ensemble serves. "
                + "If the other servers' volumes are gone, see docs/runbooks/volumes.md#lost-volumes.");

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
                .GroupBy(entry => (entry.Misfit.Kind, entry.Folder.Record?.Owner, entry.Folder.Record?.Installation))
                .Select(group => new MisfitGroup(
                    survey.Owner, survey.IsPool, group.First().Misfit, [.. group.Select(entry => entry.Folder)])),
        ];
    }

    private static (FolderAction Action, string Code)? Decision(
        MisfitGroup group, string[] words, DeclaredServers declared)
    {
        FolderAction[] actions =
            group.ListsOtherHosts ? [FolderAction.Discard] : [FolderAction.Discard, FolderAction.Adopt];
        foreach (var action in actions)
        {
            if (words.Contains(group.CodeFor(action)))
                return (action, group.CodeFor(action));
        }

        // A cache may evict its own keys, but that gives it no right to the files of others.
        var evictsAnyKey = EvictionPolicy.EvictsAnyKey(declared.Policy);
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

    private static Diagnostic InUse(string subject, MisfitGroup group) => StorageErrors.FolderInUse.At(
        subject, group.Text, cause: "A server is using the folder right now.");

    private static Diagnostic Undecided(string subject, MisfitGroup group, DeclaredServers declared)
    {
        var remedy = group.Misfit.Kind switch
        {
            MisfitKind.OtherOwner when group.Folders[0].Record!.Owner == group.Owner =>
                "If folders or volumes were swapped or renamed, give each back to the member that has written it.",
            MisfitKind.OtherOwner when group.ListsOtherHosts =>
                "The files list the hosts of that deployment, so they can't be adopted. To use their data, declare a "
                + "deployment with that name and namespace. If it still exists, give this one another name, or other "
                + "storage.",
            MisfitKind.OtherOwner => "If that deployment still exists, give this one another name, or other storage.",
            MisfitKind.OtherInstallation => "The old data doesn't belong together with the data of the other members.",
            MisfitKind.NoRecord => "If another server may still use the files, give this deployment other storage.",
            _ => "Declare the image, the memory and the databases that the data was written with.",
        };
        var needsMore = group.Misfit.Kind is MisfitKind.AboveMaxMemory or MisfitKind.Unloadable;
        var error = needsMore ? StorageErrors.FolderNeedsMore : StorageErrors.ForeignFolder;
        // Replicas would count the same keys again.
        var data = group.Keys is { } keys && !declared.HasReplicas ? Amounts.Count(keys, "key") : "data";
        var discardCode = group.CodeFor(FolderAction.Discard);
        var choice = group.ListsOtherHosts
            ? DestructiveAdvice.Discard($"their {data}", discardCode)
            : DestructiveAdvice.AdoptOrDiscard($"their {data}", group.CodeFor(FolderAction.Adopt), discardCode);
        return error.At(subject, group.Text, remedy: $"No server was started on that folder. {remedy} {choice}.");
    }

    /// <param name="Owner">The deployment that would use the folders.</param>
    /// <param name="Misfit">The misfit of the first folder.</param>
    private sealed record MisfitGroup(
        FolderOwner Owner, bool IsPool, Misfit Misfit, IReadOnlyList<FolderReport> Folders)
    {
        /// <summary>
        /// Whether a server of another owner uses one of the folders. The member's own previous pod doesn't count: it
        /// may still be stopping, and the new pod waits for it.
        /// </summary>
        public bool IsInUse =>
            Misfit.Kind is MisfitKind.OtherOwner or MisfitKind.NoRecord && Folders.Any(folder => folder.IsInUse);

        /// <summary>
        /// Whether the files list other names than the servers have. An ensemble would contact those hosts, and the
        /// shards of a pool wouldn't be in their own ring.
        /// </summary>
        public bool ListsOtherHosts => Folders.Any(IsOfOtherEnsemble) || (IsPool && Folders.Any(IsOfOtherMember));

        public string Members => Amounts.List(Folders.Select(folder => folder.Member).Distinct());

        /// <summary>The number of keys in all folders; null unless every folder has recorded its number.</summary>
        public long? Keys => Folders.All(folder => folder.Record?.Needs is not null)
            ? Folders.Sum(folder => folder.Record!.Needs!.Keys)
            : null;

        public string Text => $"{Members} would start on {Paths}: {Misfit.Reason}.";

        private string Paths => Folders.Count == 1
            ? $"the existing folder {Folders[0].Path}"
            : $"existing folders, such as {Folders[0].Path} of {Folders[0].Member}";

        /// <summary>The code is only valid for these folders as they are now, and for this deployment.</summary>
        public string CodeFor(FolderAction action)
        {
            var prefix = action == FolderAction.Discard ? Consent.DiscardPrefix : Consent.AdoptPrefix;
            string[] scope = [Owner.Cluster, Owner.Namespace, Owner.Deployment, $"{Misfit.Kind}"];
            return prefix + Consent.Hash([.. scope, .. Folders.Select(FolderRules.IdOf)]);
        }

        private static bool IsOfOtherMember(FolderReport folder) =>
            folder is { DataFiles: not null, Record: { } record } && record.Member != folder.Member;

        private bool IsOfOtherEnsemble(FolderReport folder) =>
            folder is { Voters: not null, Record.Owner: { } former }
            && (former.Namespace != Owner.Namespace || former.Deployment != Owner.Deployment);
    }
}
