using System.Net;
using Microsoft.Extensions.Time.Testing;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Kubernetes.Tests.Api;

public sealed class RequestGateTests
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(30);

    private readonly FakeTimeProvider _time = new();
    private readonly RequestGate _gate;

    public RequestGateTests() => _gate = new RequestGate(_time);

    [Fact]
    public async Task Enter_AllPlacesAreTaken_WaitsForAnAnswer_UnlessItIsUrgent()
    {
        var taken = await TakeAsync(RequestGate.FirstWidth);

        var next = _gate.EnterAsync(default);

        Assert.Null(await EnterUrgentlyAsync());
        Assert.False(next.IsCompleted);
        taken[0].NoteAnswer();
        Assert.NotNull(await next.WaitAsync(s_deadline));

        async Task<RequestGate.Place?> EnterUrgentlyAsync()
        {
            Urgency.Begin();
            return await _gate.EnterAsync(default);
        }
    }

    /// <summary>The same lets a request that waits for other requests, or a dead pod, give up its place.</summary>
    [Fact]
    public async Task Enter_AnswersAreLate_HalvesTheWidthOncePerWave_AndQuickAnswersWidenItAgain()
    {
        List<int> widths = [];
        for (var wave = 0; wave < 4; wave++)
        {
            widths.Add((await FillAsync()).Count);
            _time.Advance(RequestGate.LongestStay);
        }

        for (var answer = 0; answer < 200; answer++)
            (await TakeAsync(1))[0].NoteAnswer();

        Assert.Equal([16, 8, 4, 4], widths);
        Assert.Equal(Concurrently.Limit, (await FillAsync()).Count);
    }

    [Fact]
    public async Task Enter_LateRequestsAreStillUnderWay_Waits()
    {
        await FillAsync();

        _time.Advance(RequestGate.LateAfter);

        Assert.Empty(await FillAsync());
    }

    [Fact]
    public async Task Limit_OfARequestThatQueues_StartsBehindTheGate()
    {
        await TakeAsync(RequestGate.FirstWidth);
        using var limit = new AnswerLimit(TimeSpan.FromSeconds(1), _time, default);

        var entering = _gate.EnterAsync(limit.Token);
        _time.Advance(RequestGate.LongestStay);
        await entering.WaitAsync(s_deadline);

        Assert.False(limit.HasExpired);
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(limit.HasExpired);
    }

    [Fact]
    public async Task Limit_OfAWholeCheck_OnlyEndsWhenNothingAnswers()
    {
        using var check = new AnswerLimit(s_limit, _time, default);
        for (var pod = 0; pod < 1000; pod++)
        {
            using var own = new AnswerLimit(s_limit, _time, check.Token);
            var place = await _gate.EnterAsync(own.Token);
            _time.Advance(s_limit / 2);
            place!.NoteAnswer();
        }

        Assert.False(check.HasExpired);
        await TakeAsync(RequestGate.MinWidth);
        var queued = _gate.EnterAsync(check.Token);
        _time.Advance(s_limit);

        Assert.True(check.HasExpired);
        await ((Task)queued).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    [Fact]
    public async Task Client_ManyReads_SendsOnlyAFewAtOnce()
    {
        var server = new HoldingServer();
        await using var client = new KubeClient(server, new("test", "here", "https://server:6443"), _time);
        using var abandon = new CancellationTokenSource();

        var reads = Task.WhenAll(Enumerable.Range(0, 100).Select(_ => client.GetVersionAsync(abandon.Token)));

        Assert.Equal(RequestGate.FirstWidth, server.Requests);
        await abandon.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reads);
    }

    [Theory]
    [InlineData(HttpStatusCode.OK)]
    [InlineData(HttpStatusCode.NotFound)]
    public async Task Client_EachReadTakesASecond_NeverReachesTheLimitOfTheCheck(HttpStatusCode status)
    {
        var server = new FakeServer((_, _) =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return (status, """{"reason":"NotFound"}""");
        });
        await using var client = server.Client(_time);
        using var check = new AnswerLimit(s_limit, _time, default);

        for (var read = 0; read < 100; read++)
            await client.GetAsync("v1", "Secret", null, "a", check.Token);

        Assert.False(check.HasExpired);
    }

    private async Task<List<RequestGate.Place>> TakeAsync(int count)
    {
        var places = Enumerable.Range(0, count).Select(_ => _gate.EnterAsync(default));
        return [.. (await Task.WhenAll(places).WaitAsync(s_deadline)).OfType<RequestGate.Place>()];
    }

    /// <summary>Takes all places that are free.</summary>
    private async Task<List<RequestGate.Place>> FillAsync()
    {
        using var abandon = new CancellationTokenSource();
        List<RequestGate.Place> places = [];
        while (_gate.EnterAsync(abandon.Token) is { IsCompleted: true } entering)
            places.Add((await entering)!);
        await abandon.CancelAsync();
        return places;
    }

    private sealed class HoldingServer : HttpMessageHandler
    {
        private int _requests;

        public int Requests => _requests;

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _requests);
            return new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
        }
    }
}
