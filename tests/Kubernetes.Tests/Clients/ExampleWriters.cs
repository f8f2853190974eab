using static RedisInfra.Tests.ClientExample;

namespace Kubernetes.Tests.Clients;

/// <summary>
/// A writer for each example of docs/reference/clients.md. They run on this machine, so they survive node faults.
/// </summary>
internal sealed class ExampleWriters(CliProject project) : IAsyncDisposable
{
    private readonly List<BenchApplication> _writers = [];

    /// <summary>Starts the example of each library for one topology.</summary>
    public async Task StartAsync(string deployment, string topology)
    {
        var node = await ClientLibraries.NodeAsync(default);
        string[] script = ["env", "-C", node, "node", "--input-type=module", "-e"];
        var csharp = Program("StackExchange.Redis", "cs");
        var commands = new Dictionary<string, string[]>
        {
            ["StackExchange.Redis"] = ["dotnet", await BenchClients.BuildAsync(topology.Replace(' ', '-'), csharp)],
            ["ioredis"] = [.. script, Program("ioredis", "mjs")],
            ["node-redis"] = [.. script, Program("node-redis", "mjs")],
            ["redis-py"] = [await ClientLibraries.PythonAsync(default), "-c", Program("redis-py", "py")],
        };
        var binding = await BenchApplication.ReadBindingAsync(project, $"{deployment}-binding");
        foreach (var (library, command) in commands)
        {
            _writers.Add(new(project, new($"{library}, {topology}", command, Modes: []), mode: "example"));
            await _writers[^1].StartAsync(binding);
        }

        string Program(string library, string extension) =>
            Code(library, topology) + File.ReadAllText($"{BenchClients.Sources}/writer.{extension}");
    }

    /// <summary>Waits until each writer has written to each shard again. None may exit meanwhile.</summary>
    public async Task GoOnAsync(TimeSpan limit)
    {
        var start = BenchApplication.Now;

        // An answer that was under way proves nothing.
        var since = start + TimeSpan.FromSeconds(2);
        await Poll.UntilAsync(
            () => Task.FromResult(!Waiting().Any()), limit,
            () => $"writes of:\n{string.Join("\n\n", Waiting().Select(writer => writer.Log))}");
        foreach (var writer in _writers)
        {
            var experience = writer.Between(start, BenchApplication.Now);
            Timeline.Print($"{writer.Name} has waited for {experience.Stall.TotalSeconds:0} s");
            Assert.True(experience.Exits == 0, writer.Log);
        }

        IEnumerable<BenchApplication> Waiting() => _writers.Where(writer => !writer.HasWorkedSince(since));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var writer in _writers)
            await writer.DisposeAsync();
    }
}
