using RedisInfra.Admin.Servers;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>Tries the commands of a takeover without any effect, and measures some keys.</summary>
public static class SourceSurveyor
{
    private const int MostKept = 3;
    private const string NoKey = "redisinfra:no-key";

    /// <summary>The times for which keys are measured, and for which writers are watched.</summary>
    private static readonly TimeSpan s_sampling = TimeSpan.FromSeconds(3), s_watching = TimeSpan.FromSeconds(1);

    private static readonly (string Name, RespCommand Command)[] s_probes =
    [
        ("SCAN", Create("SCAN", "0", "COUNT", "1")), ("DUMP", Create("DUMP", NoKey)), ("PTTL", Create("PTTL", NoKey)),
        ("TYPE", Create("TYPE", NoKey)), ("MEMORY USAGE", Create("MEMORY", "USAGE", NoKey)),
        (SourceSurvey.Pause, Create("CLIENT", "PAUSE", "0", "WRITE")),
        (SourceSurvey.Kill, Create("CLIENT", "KILL", "ID", $"{long.MaxValue}")),
    ];

    /// <summary>Looks at all masters at once. It takes a few seconds.</summary>
    /// <exception cref="RedisConnectionException">A master no longer answers.</exception>
    public static async Task<SourceSurvey> ReadAsync(
        ServerAccess access, Installation source, TimeProvider time, CancellationToken token)
    {
        var all = await Task.WhenAll(source.Masters.Select(master => ReadAsync(access, master, time, token)));
        return new()
        {
            Blocked = Union(one => one.Blocked),
            Sampled = all.Sum(one => one.Sampled),
            Largest = Largest(Union(one => one.Largest)),
            ModuleTypes = Union(one => one.ModuleTypes),
            Busy = Union(one => one.Busy),
            Modules = Union(one => one.Modules),
            Indexes = Union(one => one.Indexes),
            Users = Union(one => one.Users),
            ActiveUsers = Union(one => one.ActiveUsers),
            Fences = Union(one => one.Fences),
            RoundTrip = all.Max(one => one.RoundTrip),
        };

        T[] Union<T>(Func<SourceSurvey, IEnumerable<T>> part) => [.. all.SelectMany(part).Distinct()];
    }

    private static async Task<SourceSurvey> ReadAsync(
        ServerAccess access, FoundServer master, TimeProvider time, CancellationToken token)
    {
        await using var connection = await access.ConnectAsync(master.Location, token);
        var server = KeyServer.From(connection);
        var lists = await server.SendAsync(
            [Create("MODULE", "LIST"), Create("FT._LIST"), Create("ACL", "USERS"), Create("CLIENT", "LIST", "TYPE", "normal")], token);
        var roundTrip = TimeSpan.MaxValue;
        for (var i = 0; i < 3; i++)
        {
            var start = time.GetTimestamp();
            await server.ExecuteAsync(Create("PING"), token);
            roundTrip = new[] { roundTrip, time.GetElapsedTime(start) }.Min();
        }

        var fence = await OldServers.ReadFenceAsync(connection, token);
        (string Name, RespCommand Command)[] probes =
        [
            .. s_probes,
            (SourceSurvey.Config, Create("CONFIG", "SET", WriteFence.LagSetting, $"{fence?.Lag}")),
            ("FUNCTION LIST", master.Info.Number("number_of_libraries") > 0 ? Create("FUNCTION", "LIST") : Create("PING")),
        ];
        var replies = await server.SendAsync([.. probes.Select(probe => probe.Command)], token);
        var survey = new SourceSurvey
        {
            // The member of a cluster only redirects a command that it would run.
            Blocked = [.. probes.Where((_, i) => replies[i].ErrorCode is "ERR" or "NOPERM").Select(one => one.Name)],
            Modules = [.. lists[0].Items.Select(module => module.Field("name").Text)],
            Indexes = [.. lists[1].Items.Select(index => index.Text)],
            Users = [.. lists[2].Items.Select(user => user.Text).Where(user => user != "default" && !IsOurs(user))],
            ActiveUsers =
            [
                .. from client in TargetServers.ClientsIn(lists[3])
                   where client.Text("name").Split('-')[0] is not ("sentinel" or "redis_exporter")
                   let user = client.Text("user")
                   where user is not ("default" or "") && user != access.Login?.User && !IsOurs(user)
                   select user,
            ],
            Fences = fence is { IsClosed: true } ? [fence] : [],
            RoundTrip = roundTrip,
        };
        if (survey.Blocked.Except(survey.BlockedForSwitch).Any())
            return survey;
        var streams = new List<(string, long)>();
        survey = await SampleAsync(server, master, survey, streams, time, token);
        var busy = await WatchAsync(access, server, master, time, token);
        var usesGroups = MasterCopy.GroupCalls(await server.InfoAsync("all", token))
            != MasterCopy.GroupCalls(master.Info);
        return busy is null ? survey with { Blocked = [.. survey.Blocked, SourceSurvey.Tracking] }
            : survey with { Busy = [.. busy.Concat(usesGroups ? streams : []).DistinctBy(key => key.Item1)] };
    }

    /// <summary>Whether a user is one that RedisInfra itself needs.</summary>
    internal static bool IsOurs(string user) => user.StartsWith("redisinfra-", StringComparison.Ordinal);

    private static async Task<SourceSurvey> SampleAsync(
        KeyServer server, FoundServer master, SourceSurvey survey, List<(string, long)> streams, TimeProvider time,
        CancellationToken token)
    {
        foreach (var number in master.Info.Databases)
        {
            var (start, database) = (time.GetTimestamp(), server.In(number));
            var listing = new KeyScan(database);
            while (!listing.IsDone && time.GetElapsedTime(start) < s_sampling / master.Info.Databases.Count())
            {
                var keys = await MeasureAsync(database, await listing.NextAsync(token), token);
                streams.AddRange(keys.Where(key => key.Type == "stream").Select(key => (key.Name, key.Bytes)));
                survey = survey with
                {
                    Sampled = survey.Sampled + keys.Count,
                    Largest = Largest(survey.Largest.Concat(keys.Select(key => (key.Name, key.Bytes)))),
                    ModuleTypes =
                        [.. survey.ModuleTypes.Union(keys.Select(key => key.Type).Where(t => !KeyRebuilder.Knows(t)))],
                };
            }
        }

        return survey;
    }

    /// <returns>The keys that clients change meanwhile; null if the server doesn't report them.</returns>
    private static async Task<List<(string, long)>?> WatchAsync(
        ServerAccess access, KeyServer server, FoundServer master, TimeProvider time, CancellationToken token)
    {
        var changed = new ChangedKeys(_ => true);
        await using (var tracker = await MasterCopy.TrackAsync(access, master.Location, changed, token))
        {
            if (tracker is null)
                return null;
            await Task.Delay(s_watching, time, token);
        }

        var (keys, busy) = (changed.Take().Keys.ToList(), new List<(string, long)>());
        foreach (var database in master.Info.Databases)
            busy.AddRange((await MeasureAsync(server.In(database), keys, token)).Select(key => (key.Name, key.Bytes)));
        return busy;
    }

    private static async Task<List<(string Name, long Bytes, string Type)>> MeasureAsync(
        KeyServer server, List<ReadOnlyMemory<byte>> keys, CancellationToken token)
    {
        var replies = await server.SendAsync(
            [.. keys.SelectMany(key => new[] { FromWords("MEMORY", "USAGE", key), FromWords("TYPE", key) })], token);
        return
        [
            .. keys.Zip(replies.Chunk(2))
                .Where(key => key.Second is [{ Integer: > 0 }, { IsError: false, Text: not "none" }])
                .Select(key => (KeyText.Format(key.First.Span), key.Second[0].Integer, key.Second[1].Text)),
        ];
    }

    private static (string Name, long Bytes)[] Largest(IEnumerable<(string Name, long Bytes)> keys) =>
        [.. keys.OrderByDescending(key => key.Bytes).Take(MostKept)];
}
