namespace Lab.Tests.Harness;

/// <summary>An application for each of several deployments. All write at the same time.</summary>
internal sealed class Applications : IAsyncDisposable
{
    /// <summary>160 writes a second for each application. With 400, the writes took a third of two cores.</summary>
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(50);
    private readonly Dictionary<string, ClientApp> _byConnection = [];

    public ClientApp this[string connection] => _byConnection[connection];

    /// <summary>Starts them with the names and addresses that a pod of the project's namespace has.</summary>
    /// <param name="project">The deployed project.</param>
    /// <param name="connections">Keys of the stack's output <c>connectionStrings</c>.</param>
    public static Task<Applications> InsideAsync(CliProject project, params string[] connections) =>
        StartAsync(connections, connection => ClientApp.InsideAsync(project, connection, s_pause));

    /// <summary>Starts them outside of the Kubernetes cluster.</summary>
    public static Task<Applications> OutsideAsync(CliProject project, params string[] connections) =>
        StartAsync(connections, connection => ClientApp.OutsideAsync(project, connection, s_pause));

    /// <summary>Gives each application the connection string that the stack has now, as a new deployment would.
    /// </summary>
    public async Task ReconnectAsync()
    {
        foreach (var (connection, application) in _byConnection)
            await application.ConnectAsync(connection);
    }

    /// <summary>Waits until each application has many more acknowledged writes.</summary>
    public Task GoOnAsync() => Task.WhenAll(_byConnection.Values.Select(application => application.GoesOnAsync()));

    /// <summary>Stops writing, and reads all keys back. Fails if an acknowledged write is lost.</summary>
    public async Task HaveLostNothingAsync()
    {
        foreach (var (connection, application) in _byConnection)
        {
            var report = await application.StopAsync();
            Console.WriteLine($"{connection}: {report}");
            var lost = report.Lost!;
            Assert.True(lost.Count == 0, $"{connection} lost {lost.Count} writes: {string.Join("; ", lost.Take(5))}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var application in _byConnection.Values)
            await application.DisposeAsync();
    }

    private static async Task<Applications> StartAsync(string[] connections, Func<string, Task<ClientApp>> start)
    {
        var applications = new Applications();
        try
        {
            foreach (var connection in connections)
                applications._byConnection[connection] = await start(connection);
            return applications;
        }
        catch
        {
            await applications.DisposeAsync();
            throw;
        }
    }
}
