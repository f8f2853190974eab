using System.Net.Sockets;
using System.Text;
using RedisInfra.Contract.Sentinel;

namespace Redis.Tests.Sentinel;

/// <summary>Answers the checks of HAProxy with a report that the test sets. At first it is a replica.</summary>
internal sealed class FakeAgent : IDisposable
{
    private readonly TcpListener _listener = TcpListener.Create(0);
    private readonly string _host;

    public FakeAgent(string host)
    {
        _host = host;
        Follow(isLinkUp: true);
        _listener.Start();
        Port = ((System.Net.IPEndPoint)_listener.LocalEndpoint).Port;
        _ = Task.Run(async () =>
        {
            while (true)
                _ = AnswerAsync(await _listener.AcceptTcpClientAsync());
        });
    }

    public int Port { get; }

    public MemberReport Report { get; private set; } = null!;

    public void Say(MemberReport report) => Report = report;

    public void Lead(long term) => Say(new(_host, MemberPhase.Running, new(term, _host)) { IsMaster = true });

    public void Follow(bool isLinkUp) =>
        Say(new(_host, MemberPhase.Running, Term.None) { IsLinkUp = isLinkUp, HasJoined = true });

    public void Dispose() => _listener.Dispose();

    private async Task AnswerAsync(TcpClient client)
    {
        using var reader = new StreamReader(client.GetStream());
        var (check, report) = (ProxyRequest.Parse((await reader.ReadLineAsync())!.Split(' ')[1])!, Report);
        await reader.BaseStream.WriteAsync(Encoding.ASCII.GetBytes(
            $"HTTP/1.1 {check.AnswerOf(report)} \r\n{ProxyRequest.TermHeader}: {report.Term.Number}\r\n\r\n"));
    }
}
