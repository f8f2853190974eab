using System.Text.RegularExpressions;

namespace Kubernetes.Tests.Preflight;

/// <summary>Who gets the rights that a refusal lists, and no more, can deploy.</summary>
public sealed partial class AskedRightsTests(LabNamespace place) : IClassFixture<LabNamespace>
{
    private const string Redis = """image: "lab/redis:7.0-debian12", """ + Small;
    private const string Small = "resources: { cpu: 20m, memory: 64Mi }";

    [LabTheory]
    [InlineData("alone", $"topology: standalone, {Redis}")]
    [InlineData("shards", $"topology: cluster, replicasPerShard: 0, {Redis}")]
    [InlineData("set", $$"""
        topology: sentinel, replicasPerShard: 1, {{Redis}}, sentinelResources: { cpu: 10m, memory: 48Mi },
        proxy: { {{Small}} }
        """)]
    [InlineData("pool", $$"""
        topology: twemproxy, image: "lab/redis:7.0-debian12", proxy: { image: "lab/twemproxy:0.5-debian12", {{Small}} },
        pools: { main: { shards: 1, {{Small}} } }
        """)]
    [InlineData("zk", $$"""
        topology: zookeeper, servers: 1,
        resources: { cpu: 20m, memory: 256Mi }
        """)]
    public async Task Up_UserWithTheRightsThatTheRefusalLists_Deploys(string name, string settings)
    {
        using var user = await RestrictedUser.WithAsync(place, "[]");
        using var stack = new StackFolder(
            user.Kubeconfig, RestrictedUser.Context, place.Name, (name, settings.ReplaceLineEndings(" ")));
        var (_, refusal) = await stack.RunAsync("up", "--yes");
        var missing = MissingRights().Match(refusal);
        Assert.True(missing.Success, refusal);
        await user.MayAsync($"[{string.Join(", ", missing.Groups[1].Value.Split("; ").Select(Rules))}]");

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit == 0, refusal + output);
    }

    [GeneratedRegex(" it needs to (.*) in namespace ")]
    private static partial Regex MissingRights();

    /// <summary>Those of "get, list services, statefulsets.apps".</summary>
    private static string Rules(string rights)
    {
        var words = rights.Split([", ", " "], StringSplitOptions.None).ToLookup(
            word => word is "get" or "list" or "watch" or "create" or "patch" or "delete");
        return string.Join(", ", words[false].Select(word => word.Split('.', 2)).Select(resource => $$"""
            { apiGroups: ["{{resource.ElementAtOrDefault(1)}}"], resources: ["{{resource[0]}}"],
            verbs: [{{string.Join(", ", words[true])}}] }
            """));
    }
}
