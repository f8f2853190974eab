using RedisInfra.Cli.Common;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Prometheus's own tool for checking and testing rules. <c>./redisinfra test</c> installs it.</summary>
internal static class Promtool
{
    public const string Program = "promtool";

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    /// <summary>Asserts that Prometheus accepts the PrometheusRule with these alerts.</summary>
    public static Task CheckAsync(IEnumerable<AlertRule> alerts)
    {
        var none = new Dictionary<string, string>();
        var rule = MonitoringManifests.PrometheusRule(
            new MonitoringOwner("cache", "cache", "prod", "prod", none, none), alerts);
        var groups = rule["spec"]!["groups"]!.AsArray();
        Assert.All(groups[0]!["rules"]!.AsArray(), alert => Assert.Matches("^[0-9]+m$", (string)alert!["for"]!));
        return RunAsync("check", rule["spec"]!.ToJsonString());
    }

    /// <summary>Asserts that the unit tests in this promtool test file pass.</summary>
    public static Task TestAsync(string json) => RunAsync("test", json);

    private static async Task RunAsync(string verb, string json)
    {
        using var deadline = new CancellationTokenSource(s_timeout);
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, json, deadline.Token);
            List<string> output = [];
            var exitCode = await Child.RunAsync(Program, [verb, "rules", file], output.Add, deadline.Token);
            Assert.True(exitCode == 0, string.Join('\n', output));
        }
        finally
        {
            File.Delete(file);
        }
    }
}
