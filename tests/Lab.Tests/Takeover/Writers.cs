namespace Lab.Tests.Takeover;

/// <summary>Applications with two client libraries that write during a takeover.</summary>
internal sealed class Writers(CliProject project) : IAsyncDisposable
{
    /// <summary>
    /// For every takeover. On a busy machine, a round trip through a tunnel can take 150 ms, and the default pause is
    /// then refused (RI8008).
    /// </summary>
    public const string MaxPause = "20s";

    private readonly List<ClientApp> _clients = [];

    public async Task StartAsync(string connectionString, bool isCluster)
    {
        _clients.Add(await ClientApp.InsideAsync(project, connectionString, TimeSpan.FromMilliseconds(15)));
        // The application with ioredis has no TLS.
        if (!connectionString.Contains("ssl=true"))
            _clients.Add(await ClientApp.IoredisAsync(project, connectionString + (isCluster ? ",cluster=yes" : "")));
    }

    public Task GoOnAsync() => Task.WhenAll(_clients.Select(client => client.GoesOnAsync()));

    /// <summary>Waits have no limit: on two cores, the start of a pod can hold a client up, too.</summary>
    /// <returns>The errors that the clients have seen.</returns>
    public async Task<IEnumerable<string>> LostNothingAsync()
    {
        await GoOnAsync();
        var reports = await Task.WhenAll(_clients.Select(client => client.StopAsync()));
        Assert.All(reports, report => Assert.Empty(report.Lost!));
        return reports.SelectMany(report => report.Errors.Keys);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var client in _clients)
            await client.DisposeAsync();
        _clients.Clear();
    }
}
