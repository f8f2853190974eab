using System.Net;
using System.Text;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Answers the kubelet and proxies from what the agent knows, which costs the server nothing.</summary>
internal sealed class Probes(Supervisor supervisor)
{
    private const int MaxRequestBytes = 4096;

    public Task ListenAsync() => new LineServer(MaxRequestBytes, "\r\n\r\n"u8.ToArray(), AnswerAsync)
        .ListenAsync(Pod.Address, PodLayout.ProbePort);

    private async Task<byte[]> AnswerAsync(ReadOnlyMemory<byte> request, CancellationToken token)
    {
        var path = Encoding.ASCII.GetString(request.Span).Split(' ', 3) is ["GET", var given, _] ? given : "";
        if (supervisor.RespondAsync(path, token) is { } response)
            return await response;
        var status = supervisor.Status;
        return path switch
        {
            PodLayout.LivePath => Response(HttpStatusCode.OK, "the agent runs"),
            PodLayout.ReadyPath =>
                Response(status.IsReady ? HttpStatusCode.OK : HttpStatusCode.ServiceUnavailable, status.Reason),
            PodLayout.StopPath => Response(HttpStatusCode.OK, await AwaitStopAsync(token)),
            _ => Response(HttpStatusCode.NotFound, "there is no such probe"),
        };
    }

    public static byte[] Response(HttpStatusCode code, string text, string headers = "") => Encoding.UTF8.GetBytes(
        $"HTTP/1.1 {(int)code} \r\nContent-Type: text/plain; version=0.0.4\r\n"
        + $"Content-Length: {Encoding.UTF8.GetByteCount(text)}\r\n{headers}Connection: close\r\n\r\n{text}");

    /// <summary>It only waits: anybody may ask. <see cref="PodLayout.LeaveCommand"/> starts a handover.</summary>
    private async Task<string> AwaitStopAsync(CancellationToken token)
    {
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
}
