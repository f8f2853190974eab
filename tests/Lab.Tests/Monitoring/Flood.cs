using System.Net.Sockets;
using System.Text;

namespace Lab.Tests.Monitoring;

/// <summary>A client that may read metrics attacks their ports: it sends a request, and holds the connection.</summary>
internal sealed class Flood(IEnumerable<(string Address, int Port)> targets, string request)
{
    private static readonly TimeSpan s_round = TimeSpan.FromSeconds(10);
    private readonly byte[] _request = Encoding.ASCII.GetBytes(request);

    /// <summary>Each write has a new connection, because only those notice that a pod has left its Service.</summary>
    public async Task FailsNoWriteAsync(CliProject project, string deployment, int port, Task until)
    {
        await Poll.UntilAsync(TryWriteAsync, Poll.Healing, () => "the first write");
        using var end = new CancellationTokenSource(Poll.Healing);
        var flood = Task.WhenAll(targets.Select(target => HoldAsync(target.Address, target.Port, end.Token)));
        var errors = 0;
        while (!until.IsCompleted)
        {
            errors += await TryWriteAsync() ? 0 : 1;
            await Task.Delay(100, CancellationToken.None);
        }

        await end.CancelAsync();
        await Task.WhenAll(flood, until);
        Assert.Equal(0, errors);

        async Task<bool> TryWriteAsync()
        {
            await using var client = await project.ConnectAsync(deployment, port);
            return await client.TrySetAsync("flooded", "value");
        }
    }

    private async Task HoldAsync(string address, int port, CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            using var round = CancellationTokenSource.CreateLinkedTokenSource(end);
            round.CancelAfter(s_round);
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync(address, port, round.Token);
                await client.GetStream().WriteAsync(_request, round.Token);
                await Task.Delay(s_round, round.Token);
            }
            catch (Exception exception) when (exception is SocketException or IOException or OperationCanceledException)
            {
                await Task.Delay(200, CancellationToken.None);
            }
        }
    }
}
