using System.Diagnostics;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Tests;

namespace RedisInfra.Bench.Backups;

/// <summary>Backs up 3 shards with replicas to S3, and restores them into 3 and into 5, beside redis-cli.</summary>
internal sealed class BackupBench(ServerBuild build, int keys, int valueBytes, CancellationToken token)
{
    private const int Few = 3, Many = 5;
    private const double Mebibyte = 1 << 20;

    /// <summary>They are short, and their times vary, so a round takes the median of several.</summary>
    private const int Backups = 5;

    /// <summary>A new master refuses writes for its first seconds.</summary>
    private static readonly TimeSpan s_serverAge = TimeSpan.FromSeconds(2.5);

    /// <summary>Whether <c>redis-cli --cluster import</c> is timed, which takes longer than all the rest.</summary>
    public bool TimesImport { get; init; }

    /// <summary>One round, on new servers. They are ended, whatever happens.</summary>
    public async Task<BackupBenchRow> RunAsync()
    {
        await using var nodes = new ClusterConnections(new DirectConnector(), new ClusterAccess());
        await using var old = await ClusterAsync(nodes, Few, replicas: 1);
        Dictionary<string, string> variables = [];
        // With ETags, this server reads all files of a bucket to list it. A real one has stored them.
        await using var s3 = await S3Server.StartAsync(
            $"{old.Folder}/s3", FreePorts.Next(), variables, token, "--etag-hash=");
        var (job, data) = (new LocalJob(build, variables), new KeyLoader(nodes, keys, valueBytes) { IsRandom = true });
        await data.LoadAsync(OwnersOf(old), token);
        await Task.WhenAll(old.Members.Take(Few).Select(master => ExecuteAsync(nodes, master, "WAIT", "1", "0")));

        var files = Directory.CreateDirectory($"{old.Folder}/files").FullName;
        List<(double Theirs, (TimeSpan Time, long Agent, long Rclone) Ours)> backups = [];
        while (backups.Count < Backups)
        {
            backups.Add((
                await TimeAsync(() => DumpAndUploadAsync(old, files, job)),
                await job.RunAsync(BackupLayout.RunCommand, SettingsOf(old), token)));
        }

        var backup = backups.Select(one => one.Ours).Order().ElementAt(Backups / 2);
        var sameShape = await FillAsync(nodes, data, Few, RestoreAsync);
        var restore = await FillAsync(nodes, data, Many, RestoreAsync);
        await using var sources = await LoopbackServers.StartSinglesAsync(build, Few, token);
        var load = await LoadAsync(nodes, files, sources);
        double? import = TimesImport ? await FillAsync(nodes, data, Many, many => ImportAsync(sources, many)) : null;
        return new()
        {
            Backup = backup.Time.TotalSeconds,
            RdbAndUpload = backups.Select(one => one.Theirs).Order().ElementAt(Backups / 2),
            LongestWait = await LongestWaitAsync(
                nodes, old, job.RunAsync(BackupLayout.RunCommand, SettingsOf(old), token)),
            Restore = restore.Time.TotalSeconds,
            SameShapeRestore = sameShape.Time.TotalSeconds,
            Import = import,
            Load = load,
            BackupAgent = backup.Agent / Mebibyte,
            RestoreAgent = restore.Agent / Mebibyte,
            Rclone = Math.Max(backup.Rclone, restore.Rclone) / Mebibyte,
        };

        Task<(TimeSpan Time, long Agent, long Rclone)> RestoreAsync(LoopbackServers servers) => job.RunAsync(
            BackupLayout.RestoreCommand,
            SettingsOf(servers) with { Restore = new() { Backup = RestoreRequest.Latest } }, token);
    }

    private static BackupSettings SettingsOf(LoopbackServers servers) => new(
        "bench/orders", BackupTopology.Cluster,
        [.. servers.Members.Select(member => new BackupServer($"shard-{member.Shard}", member.Host, member.Port))],
        "redis", S3Server.Target, new(Last: 10));

    private static List<(Member Master, SlotSet Slots)> OwnersOf(LoopbackServers servers) =>
    [
        .. SlotLayout.Even(servers.Desired.Shards.Length).Select(
            (own, i) => (servers.Members[i], SlotSet.FromRanges(own))),
    ];

    private static async Task<double> TimeAsync(Func<Task> act)
    {
        var start = Stopwatch.GetTimestamp();
        await act();
        return Stopwatch.GetElapsedTime(start).TotalSeconds;
    }

    private async Task<LoopbackServers> ClusterAsync(INodes nodes, int shards, int replicas)
    {
        var servers = await LoopbackServers.StartAsync(build, shards, replicas, token);
        try
        {
            foreach (var member in servers.Members)
            {
                foreach (var command in LocalJob.Users.Append(["CONFIG", "SET", "repl-diskless-sync-delay", "0"]))
                    await ExecuteAsync(nodes, member, command);
            }

            await new ClusterFormer(nodes, servers.Desired).FormAsync(token);
            await Task.Delay(s_serverAge, token);
            return servers;
        }
        catch
        {
            await servers.DisposeAsync();
            throw;
        }
    }

    private async Task DumpAndUploadAsync(LoopbackServers servers, string folder, LocalJob job)
    {
        await Task.WhenAll(servers.Members.Skip(Few).Select(replica =>
            RedisCliAsync("-p", $"{replica.Port}", "--rdb", $"{folder}/{replica.Shard}.rdb")));
        string[] upload = ["copy", folder, $"{S3Server.Target}-theirs/{Guid.NewGuid():N}"];
        await MeasuredProcess.SucceedAsync(job.WithTarget(new(await Rclone.FindAsync(token), upload)), token);
    }

    /// <summary>Lets something fill a new cluster, which must then have all keys.</summary>
    private async Task<T> FillAsync<T>(INodes nodes, KeyLoader data, int shards, Func<LoopbackServers, Task<T>> fill)
    {
        await using var servers = await ClusterAsync(nodes, shards, replicas: 0);
        var result = await fill(servers);
        var counts = await Task.WhenAll(servers.Members.Select(master => ExecuteAsync(nodes, master, "DBSIZE")));
        return counts.Sum(count => count.Integer) == keys && await data.CountWrongAsync(OwnersOf(servers), token) == 0
            ? result : throw new InvalidOperationException("keys are missing or wrong");
    }

    private Task<double> LoadAsync(INodes nodes, string folder, LoopbackServers sources)
    {
        foreach (var source in sources.Members)
            File.Copy($"{folder}/{source.Shard}.rdb", $"{sources.Folder}/{source.Port}/dump.rdb");
        return TimeAsync(() => Task.WhenAll(
            sources.Members.Select(source => ExecuteAsync(nodes, source, "DEBUG", "RELOAD", "NOSAVE"))));
    }

    private Task<double> ImportAsync(LoopbackServers sources, LoopbackServers cluster)
    {
        var imports = sources.Members.Select(source => RedisCliAsync(
            "--cluster", "import", cluster.Members[0].Endpoint, "--cluster-from", source.Endpoint, "--cluster-copy"));
        return TimeAsync(() => Task.WhenAll(imports));
    }

    /// <summary>One client for each master writes a key of it again and again.</summary>
    private async Task<double> LongestWaitAsync(INodes nodes, LoopbackServers servers, Task backup)
    {
        var waits = await Task.WhenAll(OwnersOf(servers).Select(async owner =>
        {
            var key = Enumerable.Range(0, keys).Select(KeyLoader.Key).First(
                name => owner.Slots.Contains(KeySlot.Compute(name)));
            var longest = 0.0;
            for (; !backup.IsCompleted; await Task.Delay(1, token))
                longest = Math.Max(longest, await TimeAsync(() => ExecuteAsync(nodes, owner.Master, "SET", key, "1")));
            return longest;
        }));
        await backup;
        return waits.Max();
    }

    private async Task<RespValue> ExecuteAsync(INodes nodes, Member member, params string[] words) =>
        await nodes.SendAsync(member, [RespCommand.Create(words)], new(TimeSpan.FromMinutes(10)), token) is [var reply]
        && !reply.IsError ? reply : throw new InvalidOperationException($"{words[0]} has failed at {member.Endpoint}");

    private Task<MeasuredProcess> RedisCliAsync(params string[] arguments) =>
        MeasuredProcess.SucceedAsync(build.Cli(arguments), token);
}
