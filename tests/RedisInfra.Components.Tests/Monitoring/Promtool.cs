using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Prometheus's own tool for testing rules. <c>./redisinfra test</c> installs it.</summary>
internal static class Promtool
{
    public const string Program = "promtool";

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    /// <summary>Asserts that Prometheus accepts these rule groups, and that these promtool tests pass.</summary>
    public static async Task TestAsync(IEnumerable<JsonNode> groups, IEnumerable<object> tests)
    {
        using var deadline = new CancellationTokenSource(s_timeout);
        var folder = Directory.CreateTempSubdirectory("redisinfra-rules-");
        try
        {
            var rules = await WriteAsync("rules.json", new { groups });
            var file = await WriteAsync("tests.json", new { rule_files = new[] { rules }, tests });
            List<string> output = [];
            var exitCode = await Child.RunAsync(Program, ["test", "rules", file], output.Add, deadline.Token);
            Assert.True(exitCode == 0, string.Join('\n', output));
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        async Task<string> WriteAsync(string name, object content)
        {
            var path = Path.Combine(folder.FullName, name);
            await File.WriteAllTextAsync(path, JsonSerializer.Serialize(content), deadline.Token);
            return path;
        }
    }
}
