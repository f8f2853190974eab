using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>A project, and applications with two client libraries that write during a takeover.</summary>
public abstract class TakeoverLab(ITestOutputHelper output) : ProjectFixture
{
    /// <summary>
    /// A setting for every <c>takeOver</c>. On a busy machine, a round trip through a tunnel can take 150 ms, and the
    /// default pause is then refused (RI8008).
    /// </summary>
    protected const string LongPause = "maxPause: 20s";

    private protected List<ClientApp> Clients { get; } = [];

    protected ITestOutputHelper Output => output;

    protected override async Task CleanUpAsync()
    {
        foreach (var client in Clients)
            await client.DisposeAsync();
    }

    protected async Task StartClientsAsync(string connectionString, string forIoredis = "")
    {
        Clients.Add(await ClientApp.InsideAsync(Project, connectionString, TimeSpan.FromMilliseconds(15)));
        Clients.Add(await ClientApp.IoredisAsync(Project, connectionString + forIoredis));
    }

    /// <summary>Waits are only reported: on two cores, the start of a pod can hold a client up, too.</summary>
    protected async Task ClientsWentOnAsync()
    {
        await Task.WhenAll(Clients.Select(client => client.GoesOnAsync()));
        foreach (var client in Clients)
        {
            var report = await client.StopAsync();
            output.WriteLine($"{report}");
            Assert.Empty(report.Lost!);
        }
    }

    /// <summary>A pool whose shards this machine can read. With the quotes, the project adds no clients.</summary>
    protected static string OpenPool(int shards) => $$"""
        'topology': twemproxy
        networkPolicy: false
        pools: { a: { shards: {{shards}}, {{SmallDeployment.Small}}, {{SmallDeployment.Claims}} } }
        """;

    private protected async Task<CliResult> UpAsync()
    {
        var result = await Project.RunAsync("up", "--yes");
        output.WriteLine(string.Join('\n', result.Output.Split('\n').Where(line => line.Contains("waited"))));
        Assert.DoesNotContain(Chart.Password, result.Succeeded().Output);

        // The folder of the state has the name of the project, which inspect may have chosen.
        var states = Directory.GetFiles(Project.Folder, $"{CliProject.Stack}.json", SearchOption.AllDirectories);
        Assert.DoesNotContain(Chart.Password, File.ReadAllText(Assert.Single(states)));
        return result;
    }
}
