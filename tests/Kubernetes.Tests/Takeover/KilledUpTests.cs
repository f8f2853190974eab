using System.Text.Json.Nodes;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>A takeover goes on after <c>up</c> was killed at any moment.</summary>
public sealed class KilledUpTests(ITestOutputHelper output) : ChartLab(output, Chart.SingleServer)
{
    /// <summary>By time alone, few kills would hit the copy or the switch. So most wait until that begins.</summary>
    [LabFact]
    [Trait("Category", "Soak")]
    public async Task UpIsKilledTwentyTimes_NoWriteIsLost()
    {
        await InstallAsync(keys: 100_000);
        await StartClientsAsync();
        Write("standalone");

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
        await HasAllKeysAsync();
        await Old.AreStoppedAsync();
    }

    /// <summary>Each copy has another one.</summary>
    private static string FenceIn(string record) => record == "" ? "" : $"{JsonNode.Parse(record)!["fence"]}";
}
