using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Sentinel;

/// <summary>Members and Sentinels with their agents. An address of loopback stands for each name.</summary>
internal sealed class SetServers : IAsyncDisposable
{
    public const int Size = 3;
    public const string Name = "cache";
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(150));

    /// <param name="version">Of the servers; null for the machine's own.</param>
    /// <param name="sentinels">The number of Sentinels.</param>
    public SetServers(string? version = null, int sentinels = Size)
    {
        Members = Pods(ServerKind.Member, Size);
        Sentinels = Pods(ServerKind.Sentinel, sentinels);
        foreach (var (index, pod) in All.Index())
        {
            (pod.Environment["POD_NAME"], pod.Environment[PodLayout.Host]) = ($"{Name}-{index}", pod.Address);
            (pod.Environment[PodLayout.MasterName], pod.Environment[PodLayout.SentinelId]) = (Name, new('a', 32));
        }

        Declare(Members, Sentinels);

        LocalPod[] Pods(ServerKind kind, int count) =>
            [.. Enumerable.Range(0, count).Select(_ => new LocalPod(version) { Kind = kind })];
    }

    public IReadOnlyList<LocalPod> Members { get; }

    public IReadOnlyList<LocalPod> Sentinels { get; }

    public IEnumerable<LocalPod> All => Members.Concat(Sentinels);

    public RedisPersistence Persistence { get; set; } = RedisPersistence.Aof(RedisAofSync.Always);

    public TimeSpan DownAfter { get; set; } = TimeSpan.FromSeconds(5);

    public CancellationToken Deadline => _deadline.Token;

    /// <summary>Mounts the lists of members and Sentinels in all pods.</summary>
    public void Declare(IReadOnlyList<LocalPod> members, IReadOnlyList<LocalPod> sentinels)
    {
        foreach (var pod in All)
        {
            var folder = Directory.CreateDirectory(pod.PathOf(PodLayout.SetFolder)).FullName;
            File.WriteAllLines($"{folder}/{PodLayout.Members}", members.Select(member => member.Address));
            File.WriteAllLines($"{folder}/{PodLayout.Sentinels}", sentinels.Select(sentinel => sentinel.Address));
        }
    }

    /// <summary>Starts a new pod on the files that are there.</summary>
    /// <param name="pod">A member or a Sentinel.</param>
    /// <param name="directives">More lines for its configuration.</param>
    public Task StartAsync(LocalPod pod, string directives = "") => pod.CreateAsync(
        directives + (pod.Kind == ServerKind.Member
            ? ServerConfig.Render(
                new RedisStorage.Claims(), Persistence, pod.Values, SentinelConfigs.AddReplication)
            : SentinelConfigs.Sentinel(Name, 2, DownAfter, TimeSpan.FromSeconds(20))),
        Deadline);

    /// <summary>Starts all, and returns the master when the set is whole.</summary>
    public async Task<LocalPod> FormAsync()
    {
        await Task.WhenAll(All.Select(pod => StartAsync(pod)));
        return await FormedAsync();
    }

    /// <summary>Waits for one master that takes writes, that all others follow, and that all Sentinels name.</summary>
    public async Task<LocalPod> FormedAsync()
    {
        LocalPod? master = null;
        await UntilAsync(async () => await MastersAsync() is [var only] && await IsFollowedAsync(master = only));
        return master!;
    }

    /// <summary>Waits until each Sentinel knows the others and the replicas.</summary>
    public async Task CanFailOverAsync()
    {
        foreach (var sentinel in Sentinels)
        {
            await UntilAsync(async () => (await AskAsync(sentinel, "SENTINEL", "MASTER", Name))
                .Contains("num-slaves\n2\nnum-other-sentinels\n2\n"));
        }
    }

    public async Task<IReadOnlyList<LocalPod>> MastersAsync()
    {
        var roles = await Task.WhenAll(Members.Select(member => AskAsync(member, "INFO", "replication")));
        return [.. Members.Where((_, index) => roles[index].Contains("role:master"))];
    }

    /// <summary>Ends all processes of a pod at once.</summary>
    public async Task KillAsync(LocalPod pod, bool withDisk = false)
    {
        await pod.KillAsync(Deadline);
        if (withDisk)
            Directory.Delete(pod.Store, recursive: true);
    }

    /// <summary>Gives a member that doesn't run an append-only file. Words are separated by |.</summary>
    public static void Seed(LocalPod member, Term? term, params IEnumerable<string> commands)
    {
        member.Seed(commands);
        if (term is not null)
            File.WriteAllText(member.PathOf(PodLayout.Terms), Document.Write(new TermHistory([term])));
    }

    /// <summary>Asks as the default user; "" where nobody answers.</summary>
    public Task<string> AskAsync(LocalPod pod, params string[] command) =>
        AskAsync(pod, ("default", LocalPod.Password), command);

    public async Task<string> AskAsync(LocalPod pod, (string Name, string Password) user, params string[] command)
    {
        var port = pod.Kind == ServerKind.Member ? PodLayout.ServerPort : PodLayout.SentinelPort;
        try
        {
            return (await RedisCli.RunAsync(
                Deadline,
                [
                    "-h", pod.Address, "-p", $"{port}", "--user", user.Name, "--pass", user.Password,
                    "--no-auth-warning", .. command,
                ])).Trim();
        }
        catch (InvalidOperationException)
        {
            return "";
        }
    }

    /// <summary>Waits until something holds. If it never does, the failure shows the logs.</summary>
    public async Task UntilAsync(Func<Task<bool>> holds)
    {
        try
        {
            while (!await holds())
                await Task.Delay(100, Deadline);
        }
        catch (OperationCanceledException)
        {
            Assert.Fail($"it didn't happen in time:\n{Decisions}");
        }
    }

    /// <summary>The last lines of each pod's log.</summary>
    public string Decisions =>
        string.Join('\n', All.SelectMany(pod => pod.Log.Split('\n').TakeLast(25).Prepend($"{pod.Kind} {pod.Address}")));

    public async ValueTask DisposeAsync()
    {
        foreach (var pod in All)
            await pod.DisposeAsync();
        _deadline.Dispose();
    }

    private async Task<bool> IsFollowedAsync(LocalPod master)
    {
        foreach (var pod in All)
        {
            var isRight = await pod.IsReadyAsync(Deadline) && (pod == master || (pod.Kind == ServerKind.Member
                ? await AskAsync(pod, "INFO", "replication") is var info && info.Contains("slave_priority:100")
                    && info.Contains($"master_host:{master.Address}\r") && info.Contains("master_link_status:up")
                : (await AskAsync(pod, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", Name)).Split('\n')[0] == master.Address));
            if (!isRight)
                return false;
        }

        return await AskAsync(master, "DEL", "nothing") == "0";
    }
}
