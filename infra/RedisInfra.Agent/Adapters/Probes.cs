using System.Net;
using System.Text;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Adapters;

/// <summary>Answers the kubelet and proxies from what the agent knows, which costs the server nothing.</summary>
internal sealed class Probes(Pod pod, Supervisor supervisor)
{
    private const int MaxRequestBytes = 4096;

    private bool _wasReady;
    private Task _watchingHook = Task.CompletedTask;

    public Task ListenAsync() => new LineServer(MaxRequestBytes, "\r\n\r\n"u8.ToArray(), AnswerAsync)
        .ListenAsync(pod.Address, PodLayout.ProbePort);

    private async Task<LineServer.Answer> AnswerAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken)
    {
        var path = Encoding.ASCII.GetString(request.Span).Split(' ', 3) is ["GET", var given, _] ? given : "";
        var reply = path.Split('?')[0] == PodLayout.MetricsPath
            ? new HttpReply(HttpStatusCode.OK, await supervisor.GetMetricsAsync() + pod.Events.Metrics())
            : await (supervisor.RespondAsync(path, cancellationToken) ?? RespondAsync(path, cancellationToken));
        return new(reply.Encode());
    }

    private async Task<HttpReply> RespondAsync(string path, CancellationToken cancellationToken) => path switch
    {
        PodLayout.LivePath => new(HttpStatusCode.OK, "the agent runs"),
        PodLayout.ReadyPath => Readiness(),
        PodLayout.AwaitReadyPath => await AwaitReadinessAsync(cancellationToken),
        PodLayout.StopPath => new(HttpStatusCode.OK, await AwaitStopAsync(cancellationToken)),
        _ => new(HttpStatusCode.NotFound, "there is no such probe"),
    };

    private HttpReply Readiness()
    {
        var status = supervisor.Status;
        if (!status.IsReady)
            return new(HttpStatusCode.ServiceUnavailable, status.Reason);
        _wasReady = true;
        return new(HttpStatusCode.OK, status.Reason);
    }

    /// <summary>
    /// Holds the answer until the next probe is due, so that a new pod is ready as soon as its server is. A server
    /// that fails later is reported at once.
    /// </summary>
    private async Task<HttpReply> AwaitReadinessAsync(CancellationToken cancellationToken)
    {
        if (!_wasReady)
        {
            var period = TimeSpan.FromSeconds(PodLayout.ReadinessPeriodSeconds);
            var wait = new Wait("the server to be ready", period, Pod.CheckInterval, pod.Time);
            await wait.TryUntilAsync(() => supervisor.Status.IsReady, cancellationToken);
        }

        return Readiness();
    }

    /// <summary>
    /// This request only waits, because anybody can send it. The switchover itself is started by the other preStop
    /// hook, <see cref="PodLayout.LeaveCommand"/>.
    /// </summary>
    private async Task<string> AwaitStopAsync(CancellationToken cancellationToken)
    {
        if (_watchingHook.IsCompleted)
            _watchingHook = WakeWhenLeavingAsync();
        try
        {
            await supervisor.MayStop.WaitAsync(supervisor.StopTimeout, pod.Time, cancellationToken);
            return "the server may stop";
        }
        catch (TimeoutException)
        {
            return "the time for a switchover is over";
        }
    }

    /// <summary>The supervisor would only notice the other hook at its next step, up to a second later.</summary>
    private async Task WakeWhenLeavingAsync()
    {
        var wait = new Wait("the other preStop hook", supervisor.StopTimeout, Pod.CheckInterval, pod.Time);
        if (await wait.TryUntilAsync(() => pod.IsLeaving, CancellationToken.None))
            supervisor.Wake();
    }
}
