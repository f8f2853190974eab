using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Engine;

/// <summary>What up refuses: with words that help, an exit code that says so, and nothing touched.</summary>
public sealed class RefusalTests : ProjectFixture
{
    private static readonly TimeSpan s_pullLimit = TimeSpan.FromSeconds(180);

    [LabFact]
    public async Task Up_StackFileThatCannotBe_SaysWhereAndWhy()
    {
        const string At = "redis-infra:redis.orders";
        Project.Write("replicasPerShrad: 1\n      password: short12", shards: "2", claims: "size: 100Mx");

        var refusal = await RefusesAsync(
            "RI2003", $"{At}.shards: ", "3 masters",
            "RI2022", $"{At}.storage.claims.size: ", "\"100Mx\"", "512Mi or 1Gi",
            "RI2011", $"{At}.password: ", "7 characters",
            "RI1101", $"{At}.replicasPerShrad", "Did you mean \"replicasPerShard\"?");

        Assert.DoesNotContain("short12", refusal.Output, StringComparison.Ordinal);
        Project.Write("config: [");
        await RefusesAsync("RI1003", "Pulumi.e2e.yaml", "line");
    }

    [LabFact]
    public async Task Up_ClusterThatIsNotThere_SaysSo()
    {
        Project.Write(context: "lba");
        await RefusesAsync("RI4003", "lba", "lab");
        Project.Write();
        var closed = Path.Combine(Path.GetDirectoryName(Project.StackFile)!, "closed");
        var config = JsonNode.Parse(await Lab.KubectlAsync("config", "view", "--raw", "-o", "json"))!;
        config["clusters"]![0]!["cluster"]!["server"] = "https://127.0.0.1:1";
        await File.WriteAllTextAsync(closed, config.ToJsonString());
        Project.Environment["KUBECONFIG"] = closed;
        await RefusesAsync("RI4005", "127.0.0.1:1", "refused");
    }

    [LabFact]
    public async Task Up_ImageThatCannotBePulled_SaysWhyAndConvergesWithTheRightOne()
    {
        Project.Write("image: nowhere.invalid/redis:7");
        await using var run = Project.Start("up", "--yes", "--skip-preview");
        (await run.EndAsync(s_pullLimit)).Failed("image \"nowhere.invalid/redis:7\" can't be pulled");

        Project.Write();
        (await Project.UpAsync()).Succeeded().Says("3 masters and 3 replicas");
        await new LiveCluster(Project).IsWholeAsync(Poll.Healing);

        await StateIsGuardedAsync();
    }

    /// <summary>On the deployed stack: a wrong passphrase and a damaged state stop every command.</summary>
    private async Task StateIsGuardedAsync()
    {
        var objects = (await Project.ObjectsAsync()).Order(s_byName).ToList();
        var state = await File.ReadAllTextAsync(Project.StateFile);
        Project.Environment["PULUMI_CONFIG_PASSPHRASE"] = "another";
        (await Project.UpAsync()).Refused("RI5005");
        (await Project.RunAsync("destroy", "--yes")).Refused("RI5005");
        Project.Environment["PULUMI_CONFIG_PASSPHRASE"] = "end to end";
        Assert.Equal(state, await File.ReadAllTextAsync(Project.StateFile));

        var half = state[..(state.Length / 2)];
        await File.WriteAllTextAsync(Project.StateFile, half);
        (await Project.UpAsync()).Refused("RI6023", "failed to load checkpoint");
        (await Project.RunAsync("destroy", "--yes")).Refused("RI6023");
        Assert.Equal(half, await File.ReadAllTextAsync(Project.StateFile));
        Assert.Equal(objects, (await Project.ObjectsAsync()).Order(s_byName));

        await File.WriteAllTextAsync(Project.StateFile, state);
        (await Project.UpAsync()).Succeeded().Says($"{CliProject.Resources} unchanged");
    }

    private static readonly IComparer<KeyValuePair<string, (string, string)>> s_byName =
        Comparer<KeyValuePair<string, (string, string)>>.Create((x, y) => string.CompareOrdinal(x.Key, y.Key));

    private async Task<CliResult> RefusesAsync(params string[] says)
    {
        var result = (await Project.RunAsync("up", "--yes")).Refused(says);
        Assert.Empty(await Project.ObjectsAsync());
        if (File.Exists(Project.StateFile))
        {
            var state = JsonNode.Parse(await File.ReadAllTextAsync(Project.StateFile))!;
            Assert.True(state["checkpoint"]!["latest"]?["resources"] is not JsonArray { Count: > 0 } r
                || r.All(x => (string)x!["type"]! == "pulumi:pulumi:Stack"), state.ToJsonString());
        }

        return result;
    }
}
