using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A ZooKeeper ensemble, whose votes the real <see cref="EnsembleResizer"/> changes.</summary>
internal sealed class EnsembleDeployment : Deployment
{
    private const string FoundedFile = $"{PodLayout.FoundedFolder}/{PodLayout.Founded}";

    private readonly ZookeeperQuorum _quorum;

    /// <summary>The number of times in a row that up has waited in vain.</summary>
    private int _timeouts;

    public EnsembleDeployment(LifecycleWorld world, string @namespace) : base(world, @namespace)
    {
        _quorum = new(world);
        _quorum.Members.AddRange(Enumerable.Range(0, Sizes[^1]).Select(id => new ZookeeperMember(this, id, _quorum)));
    }

    public override IReadOnlyList<int> Sizes { get; } = [1, 3, 3, 5];

    public override IReadOnlyList<MemberPod> Members => _quorum.Members;

    public override int LongestUp => 60;

    public override DeclaredServers Servers { get; } = new() { Persists = true, HasReplicas = true };

    public override MemberPod? Route(string key) => World.Pick(_quorum.Members) is { Leader: not null } server
        ? server
        : _quorum.Members.Find(other => other.Leader is not null);

    public override void Tick()
    {
        base.Tick();
        _quorum.Tick();
    }

    public override async Task UpAsync(UpRun run, int size)
    {
        if (size < DrainSize)
            await ResizeAsync(run, size, joins: false);
        await run.StepAsync();
        DrainSize = size;
        Mount($"{PodLayout.SetFolder}/{PodLayout.Servers}", size);
        await CheckFoldersAsync(run, size);
        await ScaleAsync(run, size);
        await run.StepAsync();
        Mount(FoundedFile, size);
        await ResizeAsync(run, size, joins: true);
        _timeouts = 0;
    }

    public override Task DestroyAsync()
    {
        DeleteFoundedSecret();
        _timeouts = 0;
        return base.DestroyAsync();
    }

    public override async Task<ObservedTopology?> ObserveAsync(int size)
    {
        var spec = SpecOf(size);
        var view = await ResizerOf(new(World, steps: null)).LookAsync(spec.Servers, CancellationToken.None);
        var answers = spec.Servers.Select(server => new EnsembleAnswer(server, view.Roles[server.Id], "an answer"));
        return new ObservedTopology.Ensemble(spec, view.Configuration, [.. answers], view.Split);
    }

    public override int? FollowAdvice(Diagnostic? finding, int size)
    {
        if (finding?.Is(StorageErrors.TooFewFormerVoters) is true)
        {
            World.Log("the person declares the former number of servers");
            return Sizes.First(former => finding.Remedy.Contains($"Declare {former} ", StringComparison.Ordinal));
        }

        if (finding is not null && !finding.Is(ServerErrors.ChangeStopped))
            return null;
        if (finding?.Remedy.Contains("declare the previous number", StringComparison.Ordinal) is true)
            return DrainSize;

        // The person only touches files when waiting hasn't helped.
        var servers = _quorum.Members.FindAll(server => server.IsDeclared);
        if (++_timeouts < 2 || servers.Exists(server => server.IsAbsent))
            return size;

        _timeouts = 0;
        if (!servers.Exists(server => server.Leader is not null))
            return RestoreMajority(servers, size);

        // "Its files are newer than the running ensemble's files."
        foreach (var server in servers.Where(server => server.Leader is null && !server.HasPresentData))
            server.GiveUpFiles();
        return size;
    }

    /// <summary>The repairs in docs/runbooks/volumes.md#zookeeper.</summary>
    private int RestoreMajority(List<ZookeeperMember> servers, int size)
    {
        var newest = servers.Where(server => server is { HasPresentData: true, SavedConfiguration: not null })
            .MaxBy(server => server.SavedData!.Zxid);
        var voters = newest?.SavedConfiguration!.Voters.Select(voter => voter.Id).ToList() ?? [];
        if (2 * voters.Count(id => id <= servers.Count) <= voters.Count && newest is not null)
        {
            World.Log("the person declares the former number of servers");
            return Sizes.First(former => former >= voters.Max());
        }

        if (!World.HasTampered)
            throw World.Fail("the servers need a repair, although nobody has touched their folders");

        // The person decides to go on with the newest files that are left.
        World.Oracle.AllowLoss(Oracle.Keys.Where(key => newest?.SavedKeys!.ContainsKey(key) is not true));
        World.Oracle.AllowValues(newest?.SavedKeys ?? MemberPod.NoKeys);
        if (newest is null)
            DeleteFoundedSecret();
        foreach (var server in servers.Where(server => server != newest))
        {
            server.GiveUpFiles();
            if (voters.Contains(server.Id))
                server.CopyFiles(newest!);
        }

        return size;
    }

    private void DeleteFoundedSecret() => _quorum.Members.ForEach(server => server.Files.Delete(FoundedFile));

    private void Mount(string file, int number) =>
        _quorum.Members.ForEach(server => server.Files.Put(file, $"{number}"));

    private EnsembleSpec SpecOf(int size) => new(Name, [.. _quorum.Members.Take(size).Select(member => member.Server)]);

    private EnsembleResizer ResizerOf(UpRun run) =>
        new(new(new Connector(World, run), "secret", TimeSpan.FromSeconds(5), run.Time), Name);

    private Task ResizeAsync(UpRun run, int size, bool joins) =>
        ResizerOf(run).RunAsync(SpecOf(size).Servers, joins, UpRun.Patience, World.Log, CancellationToken.None);

    private sealed class Connector(LifecycleWorld world, UpRun run) : IMemberConnector
    {
        public bool CanReachAnnounced => true;

        public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
        {
            await run.StepAsync(limitMs: 40);
            return world.FindPod(member.Host)!.AcceptStream() ?? throw new IOException("the connection was refused");
        }

        public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) => new(member.Host);
    }
}
