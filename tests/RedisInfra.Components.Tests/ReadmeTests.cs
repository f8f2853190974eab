using System.Reflection;
using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests;

public sealed partial class ReadmeTests
{
    [Fact]
    public void Outputs_OfAllComponents_AreDocumented()
    {
        var page = File.ReadAllText(Path.Combine(Snapshots.TestFolder, "../../docs/reference/clients.md"));
        var listed = OutputRow().Matches(page).Select(match => match.Groups[1].Value).Distinct();

        var declared = typeof(RedisCluster).Assembly.GetExportedTypes().SelectMany(type => type.GetProperties())
            .Where(property => property.IsDefined(typeof(OutputAttribute)) && property.Name != "Urn")
            .Select(property => property.Name).Distinct();
        Assert.Equal(declared.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void PublicTypes_AreFewEnoughToReadAtOnce() =>
        Assert.InRange(typeof(RedisCluster).Assembly.GetExportedTypes().Length, 1, 71);

    /// <summary>The README's example, line by line, is the method below: it compiles and runs.</summary>
    [Fact]
    public async Task Readme_Example_DeclaresACluster()
    {
        var readme = Lines(await File.ReadAllTextAsync(Path.Combine(Snapshots.TestFolder, "../../README.md")));
        var source = Lines(await File.ReadAllTextAsync(Path.Combine(Snapshots.TestFolder, "ReadmeTests.cs")));
        var first = source.LastIndexOf("// The README has these lines.") + 1;
        var body = source[first..source.LastIndexOf("// Up to here.")];
        Assert.Contains(string.Join('\n', body), string.Join('\n', readme), StringComparison.Ordinal);

        var run = await ClusterRun.OfAsync(() => Example());

        Assert.Contains(run.Mocks.Requests, request => request.Type == "redisinfra:index:Topology");
    }

    private static List<string> Lines(string text) => [.. text.Split('\n').Select(line => line.Trim())];

    private static Dictionary<string, object?> Example()
    {
        // The README has these lines.
        var orders = new RedisCluster("orders", new RedisClusterArgs
        {
            Shards = 3,
            Server = { Storage = new RedisStorage.Claims { Size = "2Gi" } },
            Users = [new() { Name = "app" }], // Your application logs in with the Secret orders-binding-app.
        });
        return new Dictionary<string, object?> { ["endpoint"] = orders.Endpoint };
        // Up to here.
    }

    [GeneratedRegex(@"^\| `([A-Z]\w+)` \|", RegexOptions.Multiline)]
    private static partial Regex OutputRow();
}
