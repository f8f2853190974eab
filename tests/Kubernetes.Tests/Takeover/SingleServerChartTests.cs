using System.Text.Json.Nodes;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/take-over.md for a single server.</summary>
public sealed class SingleServerChartTests(ITestOutputHelper output) : ChartLab(output)
{
    /// <summary>So many that the copy takes a while, and many writes of the clients fall into it.</summary>
    private const int ManyKeyCount = 1_000_000;

    [LabFact]
    public async Task SingleServer_IsInspected_Rehearsed_AndTakenOver()
    {
        await Old.SingleAsync();
        await Keys.FillAsync(Charts.Selector, ManyKeyCount);
        var before = await Keys.DigestAsync(Charts.Selector);
        await using var inspect = new CliRun(
            CliRun.Launcher, ["inspect", "--service", "r-redis-master", "-n", Project.Namespace, "--name", "orders"],
            Project.Environment);
        var printed = (await inspect.EndAsync(CliProject.Limit)).Succeeded().Output;
        var lines = printed[printed.IndexOf("    orders:", StringComparison.Ordinal)..].Replace("\n    ", "\n").Trim();
        Output.WriteLine(printed);
        await StartClientsAsync($"r-redis-master:6379,password={Charts.Password}");

        Project.WriteDeployments(lines);
        (await UpAsync()).Says("data: orders: rehearses the takeover", "None differs");
        Project.WriteDeployments(lines.Replace("rehearse: true", ""));
        (await UpAsync()).Says("delete statefulset/r-redis-master", "Don't run helm uninstall");

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
        await Project.KubectlAsync("delete", "statefulset/r-redis-master");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        // As helm uninstall would do.
        await Project.KubectlAsync("delete", "service/r-redis-master");
        Project.WriteDeployments(lines[..lines.IndexOf("  takeOver:", StringComparison.Ordinal)]);
        await UpAsync();
        Assert.Contains("orders", await Project.KubectlAsync("get", "service/r-redis-master", "-o", "wide"));
    }

    /// <summary>By time alone, few kills would hit the copy or the switch. So most wait until that begins.</summary>
    [LabFact]
    [Trait("Category", "Soak")]
    public async Task UpIsKilledTwentyTimes_NoWriteIsLost()
    {
        await Old.SingleAsync();
        await Keys.FillAsync(Charts.Selector, KeyCount);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"r-redis-master:6379,password={Charts.Password}");
        Write("standalone", "r-redis-master");

        for (var kill = 0; kill < 20; kill++)
        {
            var record = await RecordAsync();
            await using var run = Project.Start("up", "--yes", "--skip-preview");
            var (sign, seconds) = kill switch
            {
                < 4 => (null, 12),
                < 14 => ("Copying", 2),
                < 19 => ("\"place\"", 0),
                _ => ("Switching", 0.0),
            };
            await Poll.UntilAsync(
                async () => sign is null || run.HasExited
                    || (await RecordAsync() is var now && FenceIn(now) != FenceIn(record)
                        && (now.Contains(sign) || !now.Contains("Copying"))),
                CliProject.Limit, () => run.Text);
            await Task.Delay(TimeSpan.FromSeconds(Random.Shared.NextDouble() * seconds));
            await run.KillAllAsync();
            Output.WriteLine($"killed at: {await RecordAsync()}");
        }

        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
        Assert.StartsWith("NOREPLICAS", await Old.CliAsync("r-redis-master-0", "SET k:0 old"));
    }

    /// <summary>Each copy has another one.</summary>
    private static string FenceIn(string record) => record == "" ? "" : $"{JsonNode.Parse(record)!["fence"]}";
}
