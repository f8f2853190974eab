using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Components;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Shared;

public sealed class ProviderReleaseTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::pulumi:providers:redisinfra::default");

    [Fact]
    public async Task CheckConfig_OwnVersionOrNone_IsAccepted()
    {
        Assert.Empty(await CheckAsync(PackageRelease.Version));
        Assert.Empty(await CheckAsync(null));
    }

    [Theory]
    [InlineData("0.9.0", "1.0.0-alpha.0")]
    [InlineData("1.0.0-alpha.0", "1.0.0-alpha.1")]
    [InlineData("1.0.0-beta.3", "1.0.0-rc.1")]
    [InlineData("1.0.0-rc", "1.0.0-rc.1")]
    [InlineData("1.0.0-rc.2", "1.0.0-rc.10")]
    [InlineData("1.0.0-rc.1", "1.0.0")]
    [InlineData("1.9.0", "1.10.0-rc.1")]
    public void IsNewer_TwoVersions_FollowsSemanticVersioning(string older, string newer)
    {
        Assert.True(ProviderRelease.IsNewer(newer, older));
        Assert.False(ProviderRelease.IsNewer(older, newer));
    }

    [Fact]
    public async Task CheckConfig_AnotherPrerelease_IsRefusedWithBothVersions()
    {
        var reason = Assert.Single(await CheckAsync("1.0.0-beta.7")).Reason;

        Assert.StartsWith("RI3104 ", reason);
        Assert.Contains("uses RedisInfra 1.0.0-beta.7,", reason);
        Assert.Contains($"is version {PackageRelease.Version}.", reason);
    }

    [Fact]
    public async Task CheckConfig_ToolOfAnotherVersion_IsOnlyRefusedIfItIsOlder()
    {
        var reason = Assert.Single(await CheckAsync(PackageRelease.Version, toolVersion: "0.0.9")).Reason;

        Assert.Matches($"^RI3104 .* Update the tool to {PackageRelease.Version} ", reason);
        Assert.Empty(await CheckAsync(PackageRelease.Version, toolVersion: PackageRelease.Version));
        Assert.Empty(await CheckAsync(PackageRelease.Version, toolVersion: "100.0.0-rc.1"));
    }

    [Theory]
    [InlineData("1.0.0-rc.1", "1.0.0", true)]
    [InlineData("1.0.0", "1.0.0", false)]
    [InlineData(null, null, false)]
    public async Task DiffConfig_OtherVersion_IsAnUpdateThatReplacesNothing(string? before, string? after, bool changes)
    {
        var old = ConfigurationOf(before);

        var diff = await NewProvider().DiffConfig(
            new DiffRequest(s_urn, "id", old, ConfigurationOf(after), [], old), default);

        Assert.Equal(changes, diff.Changes);
        Assert.Empty(diff.Replaces ?? []);
    }

    private static async Task<IList<CheckFailure>> CheckAsync(string? version, string? toolVersion = null)
    {
        var request = new CheckRequest(s_urn, [], ConfigurationOf(version), []);
        return (await NewProvider(toolVersion).CheckConfig(request, default)).Failures!;
    }

    private static RedisInfraProvider NewProvider(string? toolVersion = null) =>
        new(new FakeEngine(), ProviderEnvironment.System(default) with { ToolVersion = toolVersion });

    private static ImmutableDictionary<string, PropertyValue> ConfigurationOf(string? version) =>
        version is null ? [] : ImmutableDictionary<string, PropertyValue>.Empty.Add("version", new(version));
}
