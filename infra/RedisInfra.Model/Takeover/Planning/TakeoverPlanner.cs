using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>Decides whether a source can be taken over, and estimates the time and the pause.</summary>
/// <param name="request">The declared takeover.</param>
/// <param name="source">The source, without <see cref="Installation.Problems"/>.</param>
/// <param name="survey">What was measured at its masters.</param>
public sealed class TakeoverPlanner(TakeoverRequest request, Installation source, SourceSurvey survey)
{
    private const int LargestKeysShown = 3;

    /// <summary>A smaller key is copied in a few milliseconds, so trimming it wouldn't shorten the pause.</summary>
    private const long LargeKeyBytes = 64 << 10;

    /// <summary>Rounded down from <c>bench takeover</c> and from runs on the lab.</summary>
    private const double KeysPerSecond = 25_000;
    private const double BytesPerSecond = 30 << 20;

    /// <summary>
    /// The number of keys in one batch of the copy, the round trips in the last copy round, and the round trips after
    /// that round.
    /// </summary>
    private const int PartKeys = 1000;
    private const int TripsInRound = 8;
    private const int TripsAfter = 12;

    /// <summary>The part of the target's memory that the keys may take. Shards are never equally full.</summary>
    private const double MaxFullness = 0.9;

    private TakeoverTarget Target => request.Target;

    private bool IsLive => !survey.BlockedForSwitch.Any();

    private TimeSpan Time => TimeOf(source.Keys, source.Bytes) * (request.Rehearse || !IsLive ? 2 : 1);

    private TimeSpan LastRound =>
        (survey.RoundTrip * TripsInRound) + TimeOf(survey.Busy.Count, survey.Busy.Sum(key => key.Bytes));

    private TimeSpan Pause => LastRound + (survey.RoundTrip * TripsAfter) + TimeSpan.FromSeconds(0.35)
        + WaitForNodes(source.Topology == BackupTopology.Sentinel);

    /// <summary>
    /// The time that kube-proxy gets to apply new endpoints. It applies changes at most once a second. A Service with
    /// Sentinels changes twice, and a client that reconnects too early stays at an old Sentinel.
    /// </summary>
    public static TimeSpan WaitForNodes(bool hasSentinels) => TimeSpan.FromSeconds(hasSentinels ? 1.05 : 0.25);

    /// <param name="clients">What was found about the Services and passwords.</param>
    /// <param name="ownFence">
    /// The fence that an earlier run of this takeover has set; null if there was no such run.
    /// </param>
    public TakeoverPlan Plan(ClientFindings clients, WriteFence? ownFence)
    {
        var report = ClientReport.Create(request, source, survey.Acl, clients.Census);
        string[] changes = [.. ClientChanges(), .. clients.Changes, .. report.Changes];
        Diagnostic[] switchRefusals = [.. SwitchRefusals(changes), .. clients.Refusals];
        List<string> warnings =
        [
            .. Warnings(), .. changes.Select(change => $"clients must change: {change}"), .. report.Warnings,
            .. clients.Notes,
        ];
        List<Diagnostic> refusals = [.. SourceRefusals(ownFence), .. KeyRefusals()];

        // A rehearsal never switches, so it only reports what would prevent the switch.
        if (!request.Rehearse)
            refusals.AddRange(switchRefusals);

        return new(Summarize(), [.. Facts()], warnings, refusals)
        {
            SwitchRefusals = request.Rehearse ? switchRefusals : [],
            Unchecked = report.Unchecked,
        };
    }

    /// <summary>The refusal of a source that has <see cref="Installation.Problems"/>.</summary>
    public static Diagnostic Unhealthy(TakeoverRequest request, IEnumerable<string> problems) =>
        TakeoverErrors.SourceUnusable.At(
            request.Target.Name, $"Not all keys of {request.Source} can be found: {Amounts.Clauses(problems)}.",
            remedy: "Repair the source, or correct `takeover`. Name the servers or their Sentinels, not a proxy.");

    /// <summary>The refusal of a pause that would be too long.</summary>
    public static Diagnostic TooBusy(
        TakeoverRequest request, TimeSpan round, IEnumerable<(string Name, long Bytes)> keys)
    {
        var text = $"Copying the last changes would take {Amounts.Time(round)}, and may only take "
            + $"{Amounts.Time(request.CopyTime)}, half of maxPause.";
        if (keys.Where(key => key.Bytes >= LargeKeyBytes).ToList() is [_, ..] large)
        {
            var cause = "Changed keys and streams with busy groups are copied whole, and the largest are: "
                + $"{Sizes(large)}.";
            return TakeoverErrors.SourceTooBusy.At(request.Target.Name, text, cause: cause);
        }

        return TakeoverErrors.SourceTooBusy.At(
            request.Target.Name, text,
            cause: "No large key was found among them, so the round trips to the servers or the number of changed "
                + "keys take the time.",
            remedy: "Raise takeover.maxPause, run up on an idle machine close to the servers, or switch when "
                + "clients write less.");
    }

    private string Summarize()
    {
        var verb = request.Rehearse ? "rehearses the takeover of" : "takes over";
        var pause = IsLive
            ? $"writers wait about {Amounts.Time(Pause)}"
            : $"the writers must be stopped, because it blocks {string.Join(", ", survey.BlockedForSwitch)}";
        return $"{verb} {request.Source}, {source.Summary}: {Amounts.Count(source.Keys, "key")} and "
            + $"{Amounts.Bytes(source.Bytes)} in about {Amounts.About(Time)}. At the switch, {pause}";
    }

    private static bool IsTooOld(FoundServer server) =>
        Version.TryParse(server.Info.Text("redis_version"), out var version) && version < new Version(6, 2);

    private static string Sizes(IEnumerable<(string Name, long Bytes)> keys) => string.Join(
        ", ",
        keys.OrderByDescending(key => key.Bytes).Take(LargestKeysShown)
            .Select(key => $"{key.Name} ({Amounts.Bytes(key.Bytes)})").DefaultIfEmpty("none"));

    private TimeSpan TimeOf(long keys, long bytes) =>
        TimeSpan.FromSeconds((keys / KeysPerSecond) + (bytes / BytesPerSecond))
        + (survey.RoundTrip * (keys / PartKeys / source.Masters.Count * 2));

    private IEnumerable<string> Facts()
    {
        yield return $"databases with keys: {Names(source.Databases.Select(number => $"{number}"))}";
        yield return $"modules: {Names(survey.Modules)}";
        yield return $"largest of {Amounts.Count(survey.Sampled, "measured key")}: {Sizes(survey.Largest)}";
        yield return $"blocked commands that a takeover uses: {Names(survey.Blocked)}";
        yield return "not copied: settings, ACL users, and subscriptions of Pub/Sub";

        static string Names(IEnumerable<string> names) => string.Join(", ", names.DefaultIfEmpty("none"));
    }

    private IEnumerable<string> Warnings()
    {
        if (survey.Users.Where(user => !Target.HasUser(user)).ToList() is [_, ..] users)
            yield return $"the source has the users {string.Join(", ", users)}. Declare those that clients use";
        foreach (var (name, old, declared) in ClientSettings.Differences(survey.Settings, Target.Settings))
            yield return $"the source has {name} \"{old}\", and this deployment has \"{declared}\"";
        if (IsLive && Pause > request.MaxPause && LastRound <= request.CopyTime)
            yield return "writers may wait longer than maxPause. Run up closer to the Kubernetes cluster to avoid that";
        foreach (var server in source.Unreachable)
            yield return $"{server}, so it gets no fence. Make sure that it doesn't come back as a master";
    }

    private IEnumerable<string> ClientChanges()
    {
        if (Target.Topology != source.Topology)
        {
            if (Target.Topology == BackupTopology.Cluster)
                yield return "they need support for Redis Cluster, and commands with keys of several slots fail";
            else if (source.Topology == BackupTopology.Cluster)
                yield return "they can't use the mode for Redis Cluster any more";
            if (Target.Topology == BackupTopology.Twemproxy)
                yield return "twemproxy has no transactions, blocking commands, streams, functions or Pub/Sub";
        }

        if (source.Topology == BackupTopology.Sentinel && Target.MasterName is { } name && name != source.MasterName)
            yield return $"they must ask Sentinels for {name}, unless you set masterName to {source.MasterName}";
        if (survey.Indexes is [_, ..] indexes)
            yield return $"they must create the search indexes {Amounts.List(indexes)} again";
    }

    private IEnumerable<Diagnostic> SourceRefusals(WriteFence? ownFence)
    {
        if (source.Masters.FirstOrDefault(IsTooOld) is { } old)
        {
            yield return TakeoverErrors.SourceUnusable.At(
                Target.Name, $"{old.Location} has {old.Program}, and a takeover needs Redis 6.2 or newer.",
                remedy: "Update the source first, or restore its RDB file: see "
                    + "docs/how-to/restore.md#plain-rdb-files.");
        }
        else if (survey.Blocked.Except(survey.BlockedForSwitch).ToList() is [_, ..] blocked)
        {
            yield return TakeoverErrors.SourceUnusable.At(
                Target.Name, $"The source blocks {string.Join(", ", blocked)}, so its keys can't be read.",
                remedy: "Name a user that may run these commands, or restore an RDB file of the source.");
        }

        if (survey.Fences.Any(fence => fence != ownFence))
        {
            yield return TakeoverErrors.AlreadyFenced.At(
                Target.Name,
                $"The source has min-replicas-to-write {WriteFence.Closed}, which is the fence of another takeover.",
                remedy: "Take over that target instead. If no takeover has switched the clients, revert the setting, "
                    + "usually to 0.");
        }
    }

    private IEnumerable<Diagnostic> KeyRefusals()
    {
        if (Target.Memory > 0 && source.Bytes > Target.Memory * MaxFullness)
        {
            yield return SharedErrors.KeysDoNotFit.At(
                Target.Name,
                $"The keys take {Amounts.Bytes(source.Bytes)}, and may only fill {MaxFullness * 100:0} % of the "
                + $"deployment's {Amounts.Bytes(Target.Memory)} of maxmemory.",
                remedy: "Give the servers more memory, or declare more shards.");
        }

        if (source.Databases.Where(number => number >= Target.Databases).ToList() is [_, ..] databases)
        {
            yield return SharedErrors.KeysDoNotFit.At(
                Target.Name,
                $"The source has keys in database {string.Join(", ", databases)}, and this deployment has "
                + $"{Amounts.Count(Target.Databases, "database")}.",
                remedy: "Use a single server or a Sentinel set with enough databases.");
        }

        if (!Target.ExpiresFields && source.Masters.Any(master => master.Info.ExpiringHashCount > 0))
        {
            yield return SharedErrors.KeysDoNotFit.At(
                Target.Name, "The source has hash fields that expire, which the declared version doesn't support.",
                remedy: "Use Redis 7.4, Valkey 9, or a newer version.");
        }

        if (MissingModules() is [_, ..] missing)
        {
            yield return SharedErrors.KeysDoNotFit.At(
                Target.Name, $"The data of the source needs modules that aren't declared: {Amounts.List(missing)}.",
                remedy: "Add them to the deployment's modules.");
        }
    }

    /// <summary>A module that is declared by its path could be any module.</summary>
    private List<string> MissingModules()
    {
        if (Target.Modules.Any(name => OfficialModule.Find(name) is null))
            return [];
        var otherTypes = Target.MayHaveOtherTypes ? [] : survey.OtherTypes;
        return [.. survey.NeededModules.Except(Target.Modules), .. otherTypes.Select(type => $"the one for {type}")];
    }

    private IEnumerable<Diagnostic> SwitchRefusals(string[] changes)
    {
        if (!IsLive && !request.WritersStopped)
        {
            yield return TakeoverErrors.SourceCannotPause.At(
                Target.Name, $"The source blocks {string.Join(", ", survey.BlockedForSwitch)}.");
        }

        if (IsLive && LastRound > request.CopyTime)
            yield return TooBusy(request, LastRound, survey.Busy);
        if (changes.Length > 0 && !request.AllowClientChanges)
        {
            yield return TakeoverErrors.ClientsMustChange.At(
                Target.Name, $"Clients would have to change: {string.Join("; ", changes)}.");
        }
    }
}
