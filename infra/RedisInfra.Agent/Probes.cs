using System.Net;
using System.Text;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Answers the kubelet and proxies from what the agent knows, which costs the server nothing.</summary>
internal sealed class Probes(Supervisor supervisor)
{
    private const int MaxRequestBytes = 4096;

    private bool _wasReady;
    private Task _leaving = Task.CompletedTask;

    public Task ListenAsync() => new LineServer(MaxRequestBytes, "\r\n\r\n"u8.ToArray(), AnswerAsync)
        .ListenAsync(Pod.Address, PodLayout.ProbePort);

    private async Task<byte[]> AnswerAsync(ReadOnlyMemory<byte> request, CancellationToken token)
    {
        var path = Encoding.ASCII.GetString(request.Span).Split(' ', 3) is ["GET", var given, _] ? given : "";
        if (supervisor.RespondAsync(path, token) is { } response)
            return await response;
        return path switch
        {
            PodLayout.LivePath => Response(HttpStatusCode.OK, "the agent runs"),
            PodLayout.ReadyPath => Readiness(),
            PodLayout.AwaitReadyPath => await AwaitReadinessAsync(token),
            PodLayout.StopPath => Response(HttpStatusCode.OK, await AwaitStopAsync(token)),
            _ => Response(HttpStatusCode.NotFound, "there is no such probe"),
        };
    }

    public static byte[] Response(HttpStatusCode code, string text, string headers = "") => Encoding.UTF8.GetBytes(
        $"HTTP/1.1 {(int)code} \r\nContent-Type: text/plain; version=0.0.4\r\n"
        + $"Content-Length: {Encoding.UTF8.GetByteCount(text)}\r\n{headers}Connection: close\r\n\r\n{text}");

    private byte[] Readiness()
    {
        var status = supervisor.Status;
        if (!status.IsReady)
            return Response(HttpStatusCode.ServiceUnavailable, status.Reason);
        _wasReady = true;
        return Response(HttpStatusCode.OK, status.Reason);
    }

    /// <summary>
    /// Holds the answer until the next probe is due, so that a new pod is ready as soon as its server is. A server
    /// that fails later is reported at once.
    /// </summary>
    private async Task<byte[]> AwaitReadinessAsync(CancellationToken token)
    {
        if (!_wasReady)
        {
            var period = TimeSpan.FromSeconds(PodLayout.ReadinessPeriodSeconds);
            await Poll.UntilAsync(() => supervisor.Status.IsReady, period, token);
        }

        return Readiness();
    }

    /// <summary>It only waits: anybody may ask. <see cref="PodLayout.LeaveCommand"/> starts a handover.</summary>
    private async Task<string> AwaitStopAsync(CancellationToken token)
    {
        if (_leaving.IsCompleted)
            _leaving = WakeWhenLeavingAsync();
        try
        {
            await supervisor.MayStop.WaitAsync(supervisor.StopWithin, token);
            return "the server may stop";
        }
        catch (TimeoutException)
        {
            return "the time for a handover is over";
        }
    }

    /// <summary>The supervisor would only notice the other hook at its next step, up to a second later.</summary>
    private async Task WakeWhenLeavingAsync()
    {
        if (await Poll.UntilAsync(() => Pod.IsLeaving, supervisor.StopWithin))
            supervisor.Wake();
    }
}
