using System.Net.Sockets;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Takeover;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Takeover.Sources;

namespace Redis.Tests.Takeover;

/// <summary>The preview's estimate of the pause depends on the network, and not on the preview's own load.</summary>
public sealed class SourceSurveyorTests : TakeoverFixture
{
    private static readonly TimeSpan s_idleTrip = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan s_busyTrip = TimeSpan.FromMilliseconds(150);

    [Fact]
    public async Task Read_SlowUntilTheKeysAreMeasured_ReportsTheIdleRoundTrip()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await old.SendAsync(0, "SET a 1");
        var seeds = ServerSeeds.From(new("") { Nodes = [$"127.0.0.1:{old[0].Port}"] }, PodDirectory.Empty);
        var source = await InstallationReader.ReadAsync(new(), seeds, Token);
        var network = new BusyNetwork();

        var survey = await SourceSurveyor.ReadAsync(new() { Hosts = network }, source, network, Token);

        Assert.Equal(s_idleTrip, survey.RoundTrip);
    }

    /// <summary>A network with its own clock, which only advances with each request.</summary>
    private sealed class BusyNetwork : TimeProvider, IMemberConnector
    {
        private long _ticks;
        private bool _isIdle;

        public bool CanReachAnnounced => true;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => _ticks;

        public void Send(ReadOnlySpan<byte> request)
        {
            // The survey watches the writers after it has measured the keys.
            _isIdle |= request.IndexOf("TRACKING"u8) >= 0;
            _ticks += (_isIdle ? s_idleTrip : s_busyTrip).Ticks;
        }

        public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await socket.ConnectAsync(member.Host, member.Port, cancellationToken);
            return new Wire(socket, this);
        }

        public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) => default;
    }

    private sealed class Wire(Socket socket, BusyNetwork network) : NetworkStream(socket, ownsSocket: true)
    {
        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            network.Send(buffer.Span);
            return base.WriteAsync(buffer, cancellationToken);
        }
    }
}
