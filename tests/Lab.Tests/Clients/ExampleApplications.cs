using static RedisInfra.Tests.ClientExample;

namespace Lab.Tests.Clients;

/// <summary>
/// A writer, a worker and a subscriber for each example of docs/reference/clients.md. They run on this machine, so they
/// survive node faults.
/// </summary>
internal sealed class ExampleApplications(CliProject project) : IAsyncDisposable
{
    private readonly List<BenchApplication> _applications = [];

    /// <summary>Starts the example of each library for one topology.</summary>
    public async Task StartAsync(string deployment, string topology)
    {
        var node = await ClientLibraries.NodeAsync(default);
        string[] script = ["env", "-C", node, "node", "--input-type=module", "-e"];
        var python = await ClientLibraries.PythonAsync(default);
        var binding = await BenchApplication.ReadBindingAsync(project, $"{deployment}-binding");
        foreach (var role in new[] { "writer", "worker", "subscriber" })
        {
            await StartOneAsync("ioredis", role, [.. script, Program("ioredis", role, "mjs")]);
            await StartOneAsync("node-redis", role, [.. script, Program("node-redis", role, "mjs")]);
            await StartOneAsync("redis-py", role, [python, "-c", Program("redis-py", role, "py")]);
            if (role == "worker")
                continue;
            var source = Program("StackExchange.Redis", role, "cs");
            var assembly = await BenchClients.BuildAsync($"{topology.Replace(' ', '-')}-{role}", source);
            await StartOneAsync("StackExchange.Redis", role, ["dotnet", assembly]);
        }

        Task StartOneAsync(string library, string role, string[] command)
        {
            var client = new BenchClient($"{library}, {topology}, {role}", command, Modes: []);
            _applications.Add(new(project, client, mode: "example"));
            return _applications[^1].StartAsync(binding);
        }

        string Program(string library, string role, string extension)
        {
            var client = Code(library, topology).Split('\n')
                .Where(line => role != "subscriber" || !line.StartsWith("setInterval", StringComparison.Ordinal));
            return string.Join('\n', client) + Loops(library)
                + File.ReadAllText($"{BenchClients.Sources}/{role}.{extension}");
        }
    }

    /// <summary>Waits until each application has used each shard again. None may exit meanwhile.</summary>
    public async Task GoOnAsync(TimeSpan limit)
    {
        var start = BenchApplication.Now;

        // An answer that was under way proves nothing.
        var since = start + TimeSpan.FromSeconds(2);
        await Poll.UntilAsync(
            () => Task.FromResult(!Waiting().Any()), limit,
            () => $"work of:\n{string.Join("\n\n", Waiting().Select(application => application.Log))}");
        foreach (var application in _applications)
        {
            var experience = application.Between(start, BenchApplication.Now);
            Timeline.Print($"{application.Name} has waited for {experience.Stall.TotalSeconds:0} s");
            Assert.True(experience.Exits == 0, application.Log);
        }

        IEnumerable<BenchApplication> Waiting() =>
            _applications.Where(application => !application.HasWorkedSince(since));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var application in _applications)
            await application.DisposeAsync();
    }
}
