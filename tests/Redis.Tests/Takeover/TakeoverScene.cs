using System.Net.Sockets;
using Redis.Tests.Backups;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Takeover;
using RedisInfra.Bench.Takeover;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace Redis.Tests.Takeover;

/// <summary>A source and a target on loopback, and runs of the takeover that can be killed at any step.</summary>
internal sealed class TakeoverScene : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-takeover-").FullName;
    private readonly CancellationToken _token;

    public TakeoverScene(BackedUpServers source, BackedUpServers target, CancellationToken token)
    {
        _token = token;
        Site = new(RequestOf(target, "new"));
        Request = RequestOf(source, "old") with
        {
            AllowClientChanges = true,
            // Other tests share the cores.
            MaxPause = TimeSpan.FromSeconds(20),
            Target = new()
            {
                Name = "new",
                Topology = target.Topology,
                Databases = target.Shards == 1 ? 16 : 1,
                ReplicasPerShard = (target.Declared.Count / target.Shards) - 1,
            },
        };
    }

    public LocalSite Site { get; }

    public TakeoverRequest Request { get; set; }

    public List<Diagnostic> Warnings { get; } = [];

    public Action<string> Report { get; set; } = _ => { };

    public TakeoverRun Run => new(Site, Request, TimeProvider.System) { Report = Report, Warn = WarnAsync };

    public TakeoverRollback Rollback => new(Site, Request, TimeProvider.System, Report, WarnAsync);

    public async Task<string> RefusalAsync() =>
        (await Assert.ThrowsAsync<DiagnosticException>(() => Run.RunAsync(_token))).Message;

    /// <summary>Does something once, when all keys are copied and the source is about to be fenced.</summary>
    public void BeforeTheFence(Func<Task> act) => Site.Changing = record =>
    {
        if (record is not { Stage: TakeoverStage.Copying, Old: [_, ..] })
            return Task.CompletedTask;
        Site.Changing = _ => Task.CompletedTask;
        return act();
    };

    /// <summary>Runs it, but nothing reaches a server or the record after some steps of the switch.</summary>
    /// <returns>Whether it was killed.</returns>
    public async Task<bool> KillAsync(int steps, bool rollsBack = false)
    {
        var life = new Life(steps);
        Site.Source = Site.Target = new() { Hosts = life };
        Site.Changing = record =>
        {
            life.IsCounting |= record is { Old: [_, ..] };
            life.Step();
            return Task.CompletedTask;
        };
        var failure = await Xunit.Record.ExceptionAsync(
            () => rollsBack ? Rollback.RunAsync(_token) : Run.RunAsync(_token));
        (Site.Source, Site.Target, Site.Changing) = (new(), new(), _ => Task.CompletedTask);
        Assert.True(failure is null || life.IsOver, $"{failure}");
        return life.IsOver;
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private Task WarnAsync(Diagnostic warning)
    {
        Warnings.Add(warning);
        return Task.CompletedTask;
    }

    private TakeoverRequest RequestOf(BackedUpServers servers, string name)
    {
        if (servers.Topology != BackupTopology.Twemproxy)
            return new("") { Nodes = [$"127.0.0.1:{servers[0].Port}"] };
        var lines = Enumerable.Range(0, servers.Shards).Select(i => $"   - 127.0.0.1:{servers[i].Port}:1 {name}{i}\n");
        var file = Path.Combine(_folder, $"{name}.yml");
        File.WriteAllText(file, $"main:\n  listen: 0.0.0.0:22121\n  redis: true\n  servers:\n{string.Concat(lines)}");
        return new("") { NutcrackerFile = file };
    }

    private sealed class Life(int steps) : IMemberConnector
    {
        private int _left = steps;

        public bool IsCounting { get; set; }

        public bool IsOver => _left < 0;

        public bool CanReachAnnounced => true;

        public void Step()
        {
            if (IsCounting && Interlocked.Decrement(ref _left) < 0)
                throw new OperationCanceledException("killed");
        }

        public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await socket.ConnectAsync(member.Host, member.Port, cancellationToken);
            return new Wire(socket, this);
        }

        public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) => default;
    }

    private sealed class Wire(Socket socket, Life life) : NetworkStream(socket, ownsSocket: true)
    {
        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            life.Step();
            return base.WriteAsync(buffer, cancellationToken);
        }
    }
}
