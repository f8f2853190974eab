using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.StandIns.Plugins.Random;

namespace StandIns.Plugins.Tests;

public sealed class RandomProviderTests
{
    private const string Password = "random:index/randomPassword:RandomPassword";

    private readonly RandomProvider _provider = new();

    [Fact]
    public async Task Create_Password_IsSecretAndHasNoValueInItsId()
    {
        var response = await CreateAsync(Password, ("length", new(24)));

        Assert.Equal("none", response.Id);
        Assert.True(response.Outputs!["result"].IsSecret);
        Assert.Equal(24, TextOf(response, "result").Length);
    }

    [Fact]
    public async Task Create_PasswordWithMinimums_HoldsThem()
    {
        for (var i = 0; i < 50; i++)
        {
            var response = await CreateAsync(
                Password, ("length", new(12)), ("minLower", new(3)), ("minUpper", new(3)), ("minNumeric", new(3)),
                ("minSpecial", new(3)), ("overrideSpecial", new("_~")));

            var result = TextOf(response, "result");
            Assert.Equal(3, result.Count(char.IsAsciiLetterLower));
            Assert.Equal(3, result.Count(char.IsAsciiLetterUpper));
            Assert.Equal(3, result.Count(char.IsAsciiDigit));
            Assert.Equal(3, result.Count(c => c is '_' or '~'));
        }
    }

    [Fact]
    public async Task Create_TextOfDigitsOnly_HasAllOfThemAboutEquallyOften()
    {
        var response = await CreateAsync(
            Password, ("length", new(10_000)), ("lower", new(false)), ("upper", new(false)), ("special", new(false)));

        var counts = TextOf(response, "result").CountBy(c => c).ToDictionary();
        Assert.Equal(10, counts.Count);

        // 1000 each on average; beyond +-250 is more than 8 standard deviations.
        Assert.All(counts.Values, count => Assert.InRange(count, 750, 1250));
    }

    [Fact]
    public async Task Create_InPreview_ClaimsNoValue()
    {
        var response = await _provider.Create(
            new(UrnOf(Password), Bag(("length", new(8))), TimeSpan.Zero, preview: true), default);

        Assert.DoesNotContain("result", response.Outputs!.Keys);
        Assert.True(string.IsNullOrEmpty(response.Id));
    }

    [Fact]
    public async Task Check_LengthBelowOne_IsRefused() =>
        Assert.Equal(["length: 0 is too short: at least 1"], Failures(await CheckAsync(Password, ("length", new(0)))));

    [Fact]
    public async Task Check_MoreMinimumsThanPlaces_IsRefused()
    {
        var response = await CheckAsync(Password, ("length", new(4)), ("minLower", new(3)), ("minUpper", new(2)));

        Assert.Equal(["length: 4 is shorter than the sum of the minimums, 5"], Failures(response));
    }

    [Fact]
    public async Task Check_NoCharacterClass_IsRefused()
    {
        var response = await CheckAsync(
            Password, ("length", new(4)), ("lower", new(false)), ("upper", new(false)), ("numeric", new(false)),
            ("special", new(false)));

        Assert.Equal(
            ["special: no character class is left: allow lower, upper, numeric or special"], Failures(response));
    }

    [Fact]
    public async Task Check_UnknownLength_Passes() =>
        Assert.Empty(Failures(await CheckAsync(Password, ("length", PropertyValue.Computed))));

    [Fact]
    public async Task Diff_KeeperChanged_Replaces()
    {
        var response = await DiffAsync(
            Bag(("length", new(8)), ("keepers", Map(("v", new("1"))))),
            Bag(("length", new(8)), ("keepers", Map(("v", new("2"))))));

        Assert.True(response.Changes);
        Assert.Equal(["keepers"], response.Replaces);
    }

    [Fact]
    public async Task Diff_OnlySecretnessChanged_IsNoChange()
    {
        var response = await DiffAsync(
            Bag(("length", new(8))), Bag(("length", new PropertyValue(8).WithSecret(true))));

        Assert.False(response.Changes);
    }

    [Fact]
    public async Task Read_WithoutState_TakesTheValueOver()
    {
        var response = await _provider.Read(new(UrnOf(Password), "hunter2", Bag(), Bag()), default);

        Assert.Equal("none", response.Id);
        Assert.True(response.Outputs!["result"].TryGetString(out var value));
        Assert.Equal("hunter2", value);
    }

    [Fact]
    public async Task Read_StateOfTheOfficialProvider_KeepsEachOutput()
    {
        var outputs = Bag(
            ("__meta", new("{\"schema_version\":\"3\"}")), ("id", new("none")), ("length", new(7)),
            ("result", new PropertyValue("hunter2").WithSecret(true)),
            ("bcryptHash", new PropertyValue("$2a$10$x").WithSecret(true)));

        var response = await _provider.Read(new(UrnOf(Password), "none", outputs, Bag(("length", new(7)))), default);

        Assert.Equal(outputs, response.Outputs);
    }

    private Task<CreateResponse> CreateAsync(string type, params (string, PropertyValue)[] inputs) =>
        _provider.Create(new(UrnOf(type), Bag(inputs), TimeSpan.Zero, preview: false), default);

    private Task<CheckResponse> CheckAsync(string type, params (string, PropertyValue)[] inputs) =>
        _provider.Check(new(UrnOf(type), Bag(), Bag(inputs), []), default);

    private Task<DiffResponse> DiffAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> now) =>
        _provider.Diff(new(UrnOf(Password), "none", Bag(), now, [], old), default);

    private static IEnumerable<string> Failures(CheckResponse response) =>
        (response.Failures ?? []).Select(f => $"{f.Property}: {f.Reason}");

    private static string TextOf(CreateResponse response, string name) =>
        response.Outputs![name].TryGetString(out var text) ? text : "";

    private static ImmutableDictionary<string, PropertyValue> Bag(params (string Name, PropertyValue Value)[] values) =>
        values.ToImmutableDictionary(v => v.Name, v => v.Value);

    private static PropertyValue Map(params (string Name, PropertyValue Value)[] values) => new(Bag(values));

    private static Urn UrnOf(string type) => new($"urn:pulumi:dev::app::{type}::x");
}
