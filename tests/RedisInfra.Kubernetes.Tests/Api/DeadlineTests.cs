using System.Net;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Backups;

namespace RedisInfra.Kubernetes.Tests.Api;

public sealed class DeadlineTests
{
    private static readonly KubeContext s_context = new("test", "here", "https://server:6443");

    [Fact]
    public async Task GetAsync_ServerNeverAnswers_Fails()
    {
        await using var client = new KubeClient(new HangingServer(), s_context, new FastTime());

        var failure = await Assert.ThrowsAsync<KubeException>(
            () => client.GetAsync("v1", "ConfigMap", null, "a", CancellationToken.None));

        Assert.Equal("NoAnswer", failure.Reason);
    }

    [Fact]
    public async Task RunAsync_EarlierJobNeverDisappears_FailsWithoutStartingAnother()
    {
        var server = new FakeServer((request, _) => (HttpStatusCode.OK, request.RequestUri!.AbsolutePath switch
        {
            "/apis/batch/v1" => """{"resources":[{"name":"jobs","kind":"Job","namespaced":true}]}""",
            "/api/v1/namespaces/here/pods" => """{"items":[]}""",
            _ => """{"metadata":{"name":"restore","deletionTimestamp":"2026-01-01T00:00:00Z"}}""",
        }))
        {
            Kinds = """{"resources":[{"name":"pods","kind":"Pod","namespaced":true}]}""",
        };
        await using var client = new KubeClient(server, s_context, new FastTime());
        var spec = JsonNode.Parse("""{"template":{"metadata":{"labels":{}},"spec":{"containers":[{}]}}}""")!;
        var job = new BackupJob("here", "restore", spec) { IsKept = true };

        var timeout = await Assert.ThrowsAsync<TimeoutException>(
            () => job.RunAsync(client, ["restore"], _ => { }, CancellationToken.None));

        Assert.Contains("Job here/restore", timeout.Message);
        Assert.DoesNotContain(server.Asked, request => request.StartsWith("PATCH", StringComparison.Ordinal));
    }

    private sealed class HangingServer : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
    }

    /// <summary>A clock that is two hundred times as fast.</summary>
    private sealed class FastTime : TimeProvider
    {
        private const int Speed = 200;

        public override long GetTimestamp() => base.GetTimestamp() * Speed;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, dueTime / Speed, period);
    }
}
