using RedisInfra.Cli.Common;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Clients;

/// <summary>
/// <c>redisinfra bench clients</c>: all clients run at once through the planned operations of one deployment. Only a
/// lost write fails the run. Everything else goes into the table, and the messages of errors into a log.
/// </summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ClientBench : ProjectFixture
{
    private const string Name = "orders";
    private const string Proxies = "proxy: { resources: { cpu: 20m, memory: 64Mi } }";
    private const int TimeoutMs = 60 * 60 * 1000;

    /// <summary>A client that hasn't recovered by then counts as hanging, and the next operation begins.</summary>
    private static readonly TimeSpan s_recoveryLimit = TimeSpan.FromSeconds(70);

    private static readonly string s_errorFile = Path.Combine(LabScripts.Home, "bench-clients", "errors.log");

    private readonly List<BenchApplication> _applications = [];
    private readonly ClientTable _table = new();
    private Shape _shape = null!;

    [LabTheory(Timeout = TimeoutMs)]
    [InlineData("cluster-redis")]
    [InlineData("cluster-valkey")]
    [InlineData("sentinel-redis")]
    [InlineData("sentinel-valkey")]
    [InlineData("twemproxy-redis")]
    [InlineData("twemproxy-valkey")]
    public async Task Journey_PlannedOperations_LoseNoWrite(string journey)
    {
        var parts = journey.Split('-');
        _shape = Shape.Of(topology: parts[0]);
        foreach (var client in await BenchClients.InstallAsync())
        {
            foreach (var mode in _shape.Modes.Intersect(client.Modes))
                _applications.Add(Project.Own(new BenchApplication(Project, client, mode)));
        }

        await File.AppendAllLinesAsync(s_errorFile, [journey]);
        await DeployAsync(engine: parts[1]);
        await RestartApplicationsAsync();
        await RunOperationsAsync();
        await RotateAsync();
        await CountWritesAsync();

        await File.AppendAllLinesAsync(s_errorFile, [$"{_table}"]);
        await PageTable.WriteAsync($"clients: {journey}", $"{_table}");
        Assert.Equal(0, _table.Lost);
    }

    private async Task DeployAsync(string engine)
    {
        await Project.CreateClaimAsync("backups");
        var backups = $"backups: {{ to: {{ claim: {{ name: backups }} }}, schedule: {BackupLab.InTwelveHours} }}";
        Project.WriteDeployment(Name, $"{_shape.Lines}\nengine: {engine}\ntls: {{}}\n{backups}");
        (await Project.UpAsync()).Succeeded();
    }

    private async Task RunOperationsAsync()
    {
        var master = await FindMasterAsync();
        await MeasureAsync("switchover", () => SucceedAsync("switchover", Name, master.Name, "--yes"));

        Project.RequestRestart(Name);
        await MeasureAsync("update", UpAsync);

        await using (var node = new LabNodeFaults((await FindMasterAsync()).Node))
        {
            await MeasureAsync("drain", async () =>
            {
                await node.DrainAsync();
                await node.UncordonAsync();
                await Project.WaitUntilWholeAsync();
            });
        }

        if (_shape.Shards is { } shards)
            await GrowAndShrinkAsync("shards", "shards", shards);
        await GrowAndShrinkAsync("replicas", _shape.Shards is null ? "replicas" : "replicasPerShard", 1);
        await MeasureAsync("backup", () => SucceedAsync("backup run"));
    }

    private async Task<NodePod> FindMasterAsync()
    {
        foreach (var pod in (await Project.NodePodsAsync()).Where(pod => pod.Component == "node"))
        {
            if ((await Project.RedisAsync(pod.Name, "role")).StartsWith("master", StringComparison.Ordinal))
                return pod;
        }

        throw new InvalidOperationException("no pod is a master");
    }

    private async Task GrowAndShrinkAsync(string operation, string setting, int size)
    {
        foreach (var next in new[] { size + 1, size })
        {
            Project.Set($"{_shape.Servers}.{setting}", $"{next}");
            await MeasureAsync(operation, UpAsync);
        }
    }

    /// <summary>Each rotation is two updates, with the restart of the applications between them.</summary>
    private async Task RotateAsync()
    {
        var user = $"redis.{_shape.User}";
        var previous = (await ReadBindingAsync())["REDIS__password"];
        await SucceedAsync("config", "set", "--secret", "--path", $"{user}.previousPassword", previous);
        await SucceedAsync("config", "set", "--secret", "--path", $"{user}.password", $"{Guid.NewGuid():N}");
        await MeasureAsync("password", UpAsync);
        await RestartApplicationsAsync();
        await SucceedAsync("config", "rm", "--path", $"{user}.previousPassword");
        await MeasureAsync("password", UpAsync);

        Project.Set($"{Name}.tls", "{ nextRevision: second }");
        await MeasureAsync("CA", UpAsync);
        await RestartApplicationsAsync();
        Project.Set($"{Name}.tls", "{ revision: second }");
        await MeasureAsync("CA", UpAsync);
    }

    private async Task MeasureAsync(string operation, Func<Task> run)
    {
        var start = BenchApplication.Now;
        await run();

        // An old proxy keeps its connections for some seconds after the update.
        await Poll.UntilAsync(
            async () => (await Project.NodePodsAsync()).All(pod => pod.Component != "proxy" || pod.IsReady),
            Poll.Healing, () => "the old proxies to end");
        var done = BenchApplication.Now;
        await Poll.UntilAsync(
            () => Task.FromResult(HaveAllWorkedSince(done) || BenchApplication.Now - done > s_recoveryLimit),
            Poll.Healing, () => "the applications to recover");

        List<string> log = [$"{Timeline.Now:HH:mm:ss} {operation} took {(done - start).TotalSeconds:0} s"];
        var end = BenchApplication.Now;
        foreach (var application in _applications)
        {
            var experience = application.Between(start, end);
            _table.Add(operation, application.Name, experience);
            if (experience.Stall > ClientTable.Goal)
                log.Add($"  {application.Name}: {experience.SlowestLane} stalled for {experience.Stall:s\\.f} s");
            foreach (var errors in experience.Errors.CountBy(error => string.Concat(error.Take(120))))
                log.Add($"  {application.Name}, {errors.Value} times: {errors.Key}");
        }

        await File.AppendAllLinesAsync(s_errorFile, log);

        // A client that hangs for good would otherwise spoil the columns of all later operations.
        if (!HaveAllWorkedSince(done))
            await RestartApplicationsAsync();
    }

    private bool HaveAllWorkedSince(TimeSpan time) => _applications.All(running => running.HasWorkedSince(time));

    private async Task RestartApplicationsAsync()
    {
        var binding = await ReadBindingAsync();
        foreach (var application in _applications)
        {
            await application.StartAsync(binding);
            var start = BenchApplication.Now;
            await Poll.UntilAsync(
                () => Task.FromResult(application.HasWorkedSince(start)), s_recoveryLimit, () => application.Log);
        }
    }

    private Task<Dictionary<string, string>> ReadBindingAsync() =>
        BenchApplication.ReadBindingAsync(Project, _shape.Binding);

    private async Task CountWritesAsync()
    {
        foreach (var application in _applications)
            await application.StopAsync();
        var variables = (await ReadBindingAsync()).Select(entry => $"{entry.Key}={entry.Value}");
        var lists = _applications.Select(application => application.List);
        var dump = ClientApp.Inside(
            Project, Project.Folder, ["env", .. variables, .. BenchClients.Dump, _shape.Modes[0], .. lists]);
        List<string> lines = [];
        Assert.True(await Child.RunAsync(dump[0], dump[1..], lines.Add, default) == 0, string.Join('\n', lines));

        var stored = lines.Select(line => line.Split(' ')).ToLookup(words => words[0], words => words[^1]);
        foreach (var application in _applications)
        {
            var numbers = stored[application.List].ToList();
            var lost = application.Written.Except(numbers).Count();
            _table.AddWrites(application.Name, lost, doubled: numbers.Count - numbers.Distinct().Count());
        }
    }

    private async Task UpAsync() => (await Project.UpAsync()).Succeeded();

    private async Task SucceedAsync(string verb, params string[] more) =>
        (await Project.RunAsync(verb, more)).Succeeded();

    /// <summary>What differs between the topologies.</summary>
    /// <param name="Lines">The deployment in the stack file.</param>
    /// <param name="Modes">The ways in which applications connect.</param>
    /// <param name="Shards">The number of shards; null if it can't change.</param>
    private sealed record Shape(string Lines, string[] Modes, int? Shards)
    {
        /// <summary>The path of the servers' settings.</summary>
        public string Servers { get; init; } = Name;

        /// <summary>The path of the settings with the applications' password.</summary>
        public string User { get; init; } = $"{Name}.users[0]";

        public string Binding { get; init; } = $"{Name}-binding-app";

        public bool HasProxies => Lines.Contains(Proxies);

        public static Shape Of(string topology) => topology switch
        {
            "cluster" => new($"{LinesOf(topology)}\nusers: [ {{ name: app }} ]", ["cluster"], Shards: 3),
            "sentinel" => new(
                $"{LinesOf(topology)}\n{Proxies}\nreplicas: 1\nusers: [ {{ name: app }} ]\n"
                + "sentinelUsers: [ { name: app } ]",
                ["one", "sentinels"], Shards: null),
            _ => new(
                $"topology: twemproxy\n{Proxies}\n"
                + $"pools: {{ main: {{ shards: 2, replicasPerShard: 1, {Small}, {Claims} }} }}",
                ["twemproxy"], Shards: 2)
            {
                Servers = $"{Name}.pools.main",
                User = Name,
                Binding = $"{Name}-binding-main",
            },
        };
    }
}
