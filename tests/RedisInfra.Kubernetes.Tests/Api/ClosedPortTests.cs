using System.Text;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Kubernetes.Tests.Api;

/// <summary>What is sent through a tunnel to a closed port can end up in the log of the node's containerd.</summary>
public sealed class ClosedPortTests
{
    private const string Password = "the-password";

    /// <summary>Keeps what is written, and never answers.</summary>
    private readonly MemoryStream _tunnel = new();

    private string Sent => Encoding.UTF8.GetString(_tunnel.ToArray());

    [Fact]
    public async Task Call_NoAgentListens_SendsNoPassword()
    {
        var request = new AgentRequest(Password, new AgentCall.Describe());

        await Assert.ThrowsAsync<IOException>(() => PodAgent.SendAsync(_tunnel, request, default));

        Assert.DoesNotContain(Password, Sent);
    }

    [Fact]
    public async Task Connect_NoServerListens_SendsNoPassword()
    {
        var options = new RespConnectionOptions
        {
            Name = "cache-0",
            Connect = _ => new(new RefusedAfterWrite(_tunnel)),
            Password = Password,
        };

        await Assert.ThrowsAsync<RedisConnectionException>(() => RespConnection.ConnectAsync(options));

        Assert.DoesNotContain(Password, Sent);
    }

    /// <summary>The news that the port is closed arrives after the first write.</summary>
    private sealed class RefusedAfterWrite(Stream sent) : MemoryStream
    {
        private readonly TaskCompletionSource<int> _end = new();

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            new(_end.Task);

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            await sent.WriteAsync(buffer, cancellationToken);
            _end.TrySetResult(0);
        }
    }
}
