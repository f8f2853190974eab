using System.Net;
using System.Text;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Answers the kubelet's probes from what the agent already knows, so they cost the server nothing.</summary>
internal sealed class Probes(Supervisor supervisor)
{
    private const int MaxRequestBytes = 4096;

    public Task ListenAsync(IPAddress? address) =>
        new LineServer(MaxRequestBytes, "\r\n\r\n"u8.ToArray(), request => Task.FromResult(Answer(request.Span)))
            .ListenAsync(address, PodLayout.ProbePort);

    private byte[] Answer(ReadOnlySpan<byte> request)
    {
        var status = supervisor.Status;
        var (code, text) = Encoding.ASCII.GetString(request).Split(' ', 3) switch
        {
            ["GET", PodLayout.LivePath, _] => ("200 OK", "the agent runs"),
            ["GET", PodLayout.ReadyPath, _] => (status.IsReady ? "200 OK" : "503 Service Unavailable", status.Reason),
            _ => ("404 Not Found", "there is no such probe"),
        };
        return Encoding.UTF8.GetBytes(
            $"HTTP/1.1 {code}\r\nContent-Type: text/plain\r\nContent-Length: {Encoding.UTF8.GetByteCount(text)}\r\n"
            + $"Connection: close\r\n\r\n{text}");
    }
}
