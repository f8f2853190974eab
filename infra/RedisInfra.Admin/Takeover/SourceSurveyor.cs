using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>Tries the commands of a takeover without any effect, and measures some keys.</summary>
public static class SourceSurveyor
{
    private const int MaxLargestKeys = 3;
    private const int Pings = 10;
    private const string MissingKey = "redisinfra:no-key";

    /// <summary>The time for which the keys of a master are measured.</summary>
    private static readonly TimeSpan s_sampleTime = TimeSpan.FromSeconds(3);

    /// <summary>The time for which the writers of a master are watched.</summary>
    private static readonly TimeSpan s_watchTime = TimeSpan.FromSeconds(1);

    /// <summary>Commands that a takeover needs, with arguments that make them harmless.</summary>
    private static readonly (string Name, RespCommand Command)[] s_probes =
    [
        ("SCAN", Create("SCAN", "0", "COUNT", "1")),
        ("DUMP", Create("DUMP", MissingKey)),
        ("PTTL", Create("PTTL", MissingKey)),
        ("TYPE", Create("TYPE", MissingKey)),
        ("MEMORY USAGE", Create("MEMORY", "USAGE", MissingKey)),
        (SourceSurvey.Pause, Create("CLIENT", "PAUSE", "0", "WRITE")),
        (SourceSurvey.Kill, Create("CLIENT", "KILL", "ID", $"{long.MaxValue}")),
    ];

    /// <summary>Surveys all masters in parallel, which takes a few seconds.</summary>
    /// <exception cref="RedisConnectionException">A master no longer answers.</exception>
    public static async Task<SourceSurvey> ReadAsync(
        ServerAccess access, Installation source, TimeProvider time, CancellationToken cancellationToken)
    {
        var surveys = await Task.WhenAll(
            source.Masters.Select(master => ReadMasterAsync(access, master, time, cancellationToken)));

        // The round trips come last. Earlier, they would wait behind the survey of another master.
        var roundTrips = await Task.WhenAll(
            source.Masters.Select(master => MeasureRoundTripAsync(access, master, time, cancellationToken)));
        return new()
        {
            Blocked = Union(survey => survey.Blocked),
            Sampled = surveys.Sum(survey => survey.Sampled),
            Largest = KeepLargest(Union(survey => survey.Largest)),
            ModuleTypes = Union(survey => survey.ModuleTypes),
            Busy = Union(survey => survey.Busy),
            Modules = Union(survey => survey.Modules),
            Indexes = Union(survey => survey.Indexes),
            Users = Union(survey => survey.Users),
            Acl = await ReadAclAsync(access, source.Masters[0], cancellationToken),
            Settings = await ReadSettingsAsync(access, source.Masters[0], cancellationToken),
            Fences = Union(survey => survey.Fences),
            RoundTrip = roundTrips.Max(),
        };

        T[] Union<T>(Func<SourceSurvey, IEnumerable<T>> part) => [.. surveys.SelectMany(part).Distinct()];
    }

    /// <summary>Whether RedisInfra itself needs this user.</summary>
    internal static bool IsInternalUser(string user) => user.StartsWith("redisinfra-", StringComparison.Ordinal);

    private static async Task<SourceSurvey> ReadMasterAsync(
        ServerAccess access, FoundServer master, TimeProvider time, CancellationToken cancellationToken)
    {
        await using var connection = await access.ConnectAsync(master.Location, cancellationToken);
        var server = KeyServer.From(connection);
        var survey = await ReadModulesAndUsersAsync(server, cancellationToken);
        var fence = await OldServers.ReadFenceAsync(connection, cancellationToken);
        survey = survey with
        {
            Blocked = await FindBlockedCommandsAsync(server, master, fence, cancellationToken),
            Fences = fence is { IsClosed: true } ? [fence] : [],
        };
        var canReadKeys = !survey.Blocked.Except(survey.BlockedForSwitch).Any();
        if (!canReadKeys)
            return survey;

        var streams = new List<(string Name, long Bytes)>();
        survey = await SampleAsync(server, master, survey, streams, time, cancellationToken);
        var busy = await WatchAsync(access, server, master, time, cancellationToken);
        var info = await server.InfoAsync("all", cancellationToken);
        if (busy is null)
            return survey with { Blocked = [.. survey.Blocked, SourceSurvey.Tracking] };

        // Tracking doesn't report which stream a consumer group has changed, so all streams count as busy.
        if (MasterCopy.CountGroupCalls(info) != MasterCopy.CountGroupCalls(master.Info))
            busy.AddRange(streams);
        return survey with { Busy = [.. busy.DistinctBy(key => key.Name)] };
    }

    private static async Task<SourceSurvey> ReadModulesAndUsersAsync(
        KeyServer server, CancellationToken cancellationToken)
    {
        RespCommand[] commands =
        [
            Create("MODULE", "LIST"),
            Create("FT._LIST"),
            Create("ACL", "USERS"),
        ];
        var replies = await server.SendAsync(commands, cancellationToken);
        return new SourceSurvey
        {
            Modules = [.. replies[0].Items.Select(module => module.Field("name").Text)],
            Indexes = [.. replies[1].Items.Select(index => index.Text)],
            Users = [.. replies[2].Items.Select(user => user.Text).Where(IsCustomUser)],
        };

        static bool IsCustomUser(string user) => user != "default" && !IsInternalUser(user);
    }

    private static async Task<Dictionary<string, string>> ReadSettingsAsync(
        ServerAccess access, FoundServer master, CancellationToken cancellationToken)
    {
        await using var connection = await access.ConnectAsync(master.Location, cancellationToken);
        var replies = await connection.ExecuteManyAsync(
            [.. ClientSettings.Defaults.Keys.Select(name => Create("CONFIG", "GET", name))], cancellationToken);
        var settings = replies.Where(reply => reply.Items.Count == 2)
            .ToDictionary(reply => reply.Items[0].Text, reply => reply.Items[1].Text);

        // A managed service blocks CONFIG.
        if (master.Info.Text("maxmemory_policy") is { Length: > 0 } policy)
            settings[ClientSettings.Policy] = policy;
        return settings;
    }

    /// <returns>Null if the server blocks one of the commands.</returns>
    private static async Task<SourceAcl?> ReadAclAsync(
        ServerAccess access, FoundServer master, CancellationToken cancellationToken)
    {
        await using var connection = await access.ConnectAsync(master.Location, cancellationToken);
        var lists = await connection.ExecuteManyAsync([Create("ACL", "LIST"), Create("ACL", "CAT")], cancellationToken);
        if (lists.Any(list => list.Items.Count == 0))
            return null;

        var users = AclList.Parse(lists[0]).Where(user => !IsInternalUser(user.Key))
            .ToDictionary(user => user.Key, user => new SourceUser(user.Value.Split(' ')));
        var categories = lists[1].Items.Select(category => category.Text).ToList();
        var members = await connection.ExecuteManyAsync(
            [.. categories.Select(category => Create("ACL", "CAT", category))], cancellationToken);
        var pairs = categories.SelectMany((category, i) => members[i].Items.Select(command => (command, category)));
        return new(users, pairs.ToLookup(pair => pair.command.Text.ToLowerInvariant(), pair => pair.category));
    }

    /// <summary>
    /// The fastest of several round trips, so that a busy moment causes no refusal. An estimate that is too low does no
    /// harm, because the switch measures a real round before it pauses the writers.
    /// </summary>
    private static async Task<TimeSpan> MeasureRoundTripAsync(
        ServerAccess access, FoundServer master, TimeProvider time, CancellationToken cancellationToken)
    {
        await using var connection = await access.ConnectAsync(master.Location, cancellationToken);
        var roundTrips = new List<TimeSpan>();
        while (roundTrips.Count < Pings)
        {
            var start = time.GetTimestamp();
            await connection.ExecuteAsync(Create("PING"), cancellationToken);
            roundTrips.Add(time.GetElapsedTime(start));
        }

        return roundTrips.Min();
    }

    private static async Task<string[]> FindBlockedCommandsAsync(
        KeyServer server, FoundServer master, WriteFence? fence, CancellationToken cancellationToken)
    {
        var hasFunctions = master.Info.Number("number_of_libraries") > 0;
        (string Name, RespCommand Command)[] probes =
        [
            .. s_probes,
            (SourceSurvey.Config, Create("CONFIG", "SET", WriteFence.LagSetting, $"{fence?.Lag}")),
            ("FUNCTION LIST", hasFunctions ? Create("FUNCTION", "LIST") : Create("PING")),
        ];
        var replies = await server.SendAsync([.. probes.Select(probe => probe.Command)], cancellationToken);

        // MOVED doesn't count, because the member of a cluster only redirects a command that it would run.
        return [.. probes.Where((_, i) => replies[i].ErrorCode is "ERR" or "NOPERM").Select(probe => probe.Name)];
    }

    /// <summary>Adds a sample of each database to the survey, and its streams to <paramref name="streams"/>.</summary>
    private static async Task<SourceSurvey> SampleAsync(
        KeyServer server, FoundServer master, SourceSurvey survey, List<(string Name, long Bytes)> streams,
        TimeProvider time, CancellationToken cancellationToken)
    {
        var numbers = master.Info.Databases.ToList();
        foreach (var number in numbers)
        {
            var start = time.GetTimestamp();
            var database = server.In(number);
            var scan = new KeyScan(database);
            while (!scan.IsDone && time.GetElapsedTime(start) < s_sampleTime / numbers.Count)
            {
                var names = await scan.NextAsync(cancellationToken);
                var keys = await MeasureAsync(database, names, cancellationToken);
                streams.AddRange(keys.Where(key => key.Type == "stream").Select(key => (key.Name, key.Bytes)));
                var moduleTypes = keys.Select(key => key.Type).Where(type => !KeyRebuilder.Knows(type));
                survey = survey with
                {
                    Sampled = survey.Sampled + keys.Count,
                    Largest = KeepLargest(survey.Largest.Concat(keys.Select(key => (key.Name, key.Bytes)))),
                    ModuleTypes = [.. survey.ModuleTypes.Union(moduleTypes)],
                };
            }
        }

        return survey;
    }

    /// <returns>The keys that clients change meanwhile; null if the server doesn't report them.</returns>
    private static async Task<List<(string Name, long Bytes)>?> WatchAsync(
        ServerAccess access, KeyServer server, FoundServer master, TimeProvider time,
        CancellationToken cancellationToken)
    {
        var changed = new ChangedKeys(_ => true);
        await using (var tracker = await MasterCopy.TrackAsync(access, master.Location, changed, cancellationToken))
        {
            if (tracker is null)
                return null;
            await Task.Delay(s_watchTime, time, cancellationToken);
        }

        var names = changed.Take().Keys.ToList();
        var busy = new List<(string Name, long Bytes)>();
        foreach (var database in master.Info.Databases)
        {
            var keys = await MeasureAsync(server.In(database), names, cancellationToken);
            busy.AddRange(keys.Select(key => (key.Name, key.Bytes)));
        }

        return busy;
    }

    /// <summary>Reads the size and the type of keys. Keys that don't exist are left out.</summary>
    private static async Task<List<(string Name, long Bytes, string Type)>> MeasureAsync(
        KeyServer server, List<ReadOnlyMemory<byte>> keys, CancellationToken cancellationToken)
    {
        var commands = keys.SelectMany(key => new[] { FromWords("MEMORY", "USAGE", key), FromWords("TYPE", key) });
        var replies = await server.SendAsync([.. commands], cancellationToken);
        var measured = new List<(string Name, long Bytes, string Type)>();
        foreach (var (i, key) in keys.Index())
        {
            var bytes = replies[2 * i].Integer;
            var type = replies[(2 * i) + 1];
            if (bytes > 0 && type is { IsError: false, Text: not "none" })
                measured.Add((KeyText.Format(key.Span), bytes, type.Text));
        }

        return measured;
    }

    private static (string Name, long Bytes)[] KeepLargest(IEnumerable<(string Name, long Bytes)> keys) =>
        [.. keys.OrderByDescending(key => key.Bytes).Take(MaxLargestKeys)];
}
