using System.Text.Json.Nodes;
using RedisInfra.Contract.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Pods;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Takeover;

namespace RedisInfra.Provider.Tests.Takeover;

/// <summary>What the deployment "new" gets from the Secrets of the deployment "old".</summary>
public sealed class PredecessorTests
{
    private static readonly Predecessor s_old = new("prod", "old");
    private static readonly (string, string)[] s_aliases = [("prod", "old")];

    private static readonly KubernetesSettings s_new =
        new("prod", null, null, null, KeepsPvcs: true) { Deployment = "new" };

    private readonly FakeKubernetes _cluster = new();

    [Theory]
    [InlineData("auth", "of-default")]
    [InlineData("user-app", "of-app")]
    [InlineData("user-user-app", null)]
    [InlineData("sentinel-user-app", "at-sentinels")]
    [InlineData("auth-salt", null)]
    public async Task FindPassword_OnlyGivesThatOfTheSameUser(string role, string? expected)
    {
        await WriteAsync(SecretOf("auth", ("password", "of-default")));
        await WriteAsync(SecretOf("users", ("app", "of-app")));
        await WriteAsync(SecretOf("sentinel-users", ("app", "at-sentinels")));

        Assert.Equal(expected, await FindPasswordAsync(role));
    }

    [Theory]
    [InlineData("username", "of-app")]
    [InlineData("other", "")]
    public async Task FindPassword_WithoutAPasswordOfTheDefaultUser_GivesNone(string key, string password)
    {
        await WriteAsync(SecretOf("auth", ("password", password), (key, "app")));

        Assert.Null(await FindPasswordAsync("auth"));
    }

    [Fact]
    public async Task HandOver_TheSuccessorWritesAndDeletesTheSecret_AndThePredecessorLeavesIt()
    {
        var binding = SecretOf("binding", ("host", "old"), ("only-old", "x"));
        await WriteAsync(binding);
        await WriteAsync(SecretOf("access", ("admin", "x")));
        var kept = new AliasSecrets(_cluster.Open(), s_new);

        await HandOverAndUpdateAsync();
        await WriteAsync(binding);
        await binding.DeleteAsync(_cluster.Open(), default);

        Assert.True(await binding.IsIntactAsync(_cluster.Open(), default));
        Assert.Equal([new("host", "new")], Find("old-binding").SecretTexts());
        Assert.Equal("new", Find("old-access").Metadata().Annotations[SuccessorRules.ReplacedBy]);
        await kept.DeleteAsync(s_aliases, default);
        Assert.Equal("old-access", Assert.Single(_cluster.OfKind(Kinds.Secret)).Name());
    }

    [Fact]
    public async Task GiveBack_RestoresTheSecret()
    {
        await WriteAsync(SecretOf("binding", ("host", "old"), ("only-old", "x")));
        var before = Find("old-binding").DeepClone();

        var (secrets, record) = await HandOverAndUpdateAsync();
        await secrets.GiveBackAsync(record, default);

        var after = Find("old-binding");
        Assert.True(JsonNode.DeepEquals(before["data"], after["data"]));
        Assert.True(JsonNode.DeepEquals(before["metadata"]!["labels"], after["metadata"]!["labels"]));
    }

    private static ContentSecret SecretOf(string role, params (string Key, string Text)[] files) => new(
        "prod", $"old-{role}",
        DeploymentLabels.Common(s_new.For(s_old)).ToDictionary(label => label.Key, label => $"{label.Value}"),
        files.ToDictionary(file => file.Key, file => System.Text.Encoding.UTF8.GetBytes(file.Text)));

    private Task WriteAsync(ContentSecret secret) => secret.WriteAsync(_cluster.Open(), s_new.For(s_old), default);

    private JsonObject Find(string name) => _cluster.Find(Kinds.Secret, name)!;

    private Task<string?> FindPasswordAsync(string role) =>
        new InheritedValues(_cluster.Open(), s_new, s_old).FindPasswordAsync(role, default);

    private async Task<(PredecessorSecrets, TakeoverRecord)> HandOverAndUpdateAsync()
    {
        var secrets = new PredecessorSecrets(_cluster.Open(), s_new, new(["old"], "prod", "cluster.local"), s_old);
        var record = new TakeoverRecord("old", TakeoverStage.Switching, WriteFence.None, [])
        {
            Secrets = await secrets.ReadBeforeSwitchAsync(default),
        };
        await secrets.HandOverAsync(record, default);

        var kept = new AliasSecrets(_cluster.Open(), s_new);
        var own = new Dictionary<string, string> { ["binding/host"] = "new", ["auth/password"] = "x" };
        await kept.UpdateAsync(Assert.Single(await kept.ListAsync(s_aliases, default)), own, default);
        return (secrets, record);
    }
}
