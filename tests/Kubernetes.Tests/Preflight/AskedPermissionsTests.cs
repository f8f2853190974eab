using System.Text.RegularExpressions;

namespace Kubernetes.Tests.Preflight;

/// <summary>Who gets the rights that a refusal lists, and no more, can deploy.</summary>
public sealed partial class AskedPermissionsTests : IAsyncLifetime
{
    private const string Redis = """image: "lab/redis:7.0-debian12", """ + Small;
    private const string Small = "resources: { cpu: 20m, memory: 64Mi }";

    // A namespace for each test, so that the pods of one topology don't run during the tests of the others.
    private readonly LabNamespace _place = new();

    public Task InitializeAsync() => _place.InitializeAsync();

    public Task DisposeAsync() => _place.DisposeAsync();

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
        using var user = await RestrictedUser.WithAsync(_place, "[]");
        using var stack = new StackFolder(
            user.Kubeconfig, RestrictedUser.Context, _place.Name, (name, settings.ReplaceLineEndings(" ")));
        var (_, refusal) = await stack.RunAsync("preview");
        var missing = MissingRights().Match(refusal);
        Assert.True(missing.Success, refusal);
        await user.MayAsync($"[{string.Join(", ", missing.Groups[1].Value.Split("; ").Select(Rules))}]");

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit == 0, refusal + output);
    }

    [GeneratedRegex(" may not (.*) in namespace ")]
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
