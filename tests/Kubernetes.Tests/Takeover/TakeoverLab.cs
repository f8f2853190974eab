using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>A project, and applications with two client libraries that write during a takeover.</summary>
public abstract class TakeoverLab(ITestOutputHelper output) : IAsyncLifetime
{
    protected const int Million = 1_000_000;
    protected const string Ours = "app.kubernetes.io/instance=orders,app.kubernetes.io/component=node";
    protected static readonly TimeSpan Limit = TimeSpan.FromMinutes(8);

    private protected CliProject Project { get; private set; } = null!;

    private protected List<ClientApp> Clients { get; } = [];

    protected ITestOutputHelper Output => output;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is null)
            Project = await CliProject.CreateAsync();
    }

    public async Task DisposeAsync()
    {
        foreach (var client in Clients)
            await client.DisposeAsync();
        if (LabObstacle.Reason is null)
            await Project.DisposeAsync();
    }

    protected async Task StartClientsAsync(string connectionString, string forIoredis = "")
    {
        Clients.Add(await ClientApp.InsideAsync(Project, connectionString, TimeSpan.FromMilliseconds(15)));
        Clients.Add(await ClientApp.IoredisAsync(Project, connectionString + forIoredis));
    }

    /// <summary>Waits are only reported: on two cores, the start of a pod can hold a client up, too.</summary>
    protected async Task ClientsWentOnAsync()
    {
        foreach (var client in Clients)
        {
            await client.GoesOnAsync();
            var report = await client.StopAsync();
            output.WriteLine($"{report}");
            Assert.Empty(report.Lost!);
        }
    }

    /// <summary>A pool whose shards this machine can read. With the quotes, the project adds no clients.</summary>
    protected static string OpenPool(int shards) => TopologyTrial.LinesOf("twemproxy")
        .Replace("topology", "networkPolicy: false\n'topology'").Replace("shards: 2", $"shards: {shards}");

    private protected async Task<CliResult> UpAsync()
    {
        await using var run = Project.Start("up", "--yes");
        var result = await run.EndAsync(Limit);
        output.WriteLine(string.Join('\n', result.Output.Split('\n').Where(line => line.Contains("waited"))));
        Assert.DoesNotContain(Charts.Password, result.Succeeded().Output + File.ReadAllText(Project.StateFile));
        return result;
    }
}
