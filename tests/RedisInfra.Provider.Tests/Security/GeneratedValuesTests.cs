using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Security;

/// <summary>Each call is a run of its own, unless it names a provider.</summary>
public sealed class GeneratedValuesTests
{
    private const string Password = "GeneratedPassword", Certificate = "GeneratedCertificate";
    private readonly FakeKubernetes _cluster = new();

    [Theory]
    [InlineData(Password, "result")]
    [InlineData(Certificate, "privateKey")]
    [InlineData(Certificate, "caPrivateKey")]
    public async Task Create_InAnotherState_HasTheSameSecretUntilItIsDeleted(string type, string output)
    {
        var first = await CreateAsync(type, Inputs(type));

        var second = await CreateAsync(type, Inputs(type));
        Assert.Equal(first.Text(output), second.Text(output));
        Assert.True(second[output].IsSecret);

        await DeleteAsync(type, second);
        Assert.Empty(_cluster.Objects);
        Assert.NotEqual(first.Text(output), (await CreateAsync(type, Inputs(type))).Text(output));
    }

    [Theory]
    [InlineData("validityDays", true)]
    [InlineData("revision", false)]
    public async Task Create_CertificateIsDeclaredDifferently_ChangesAsInAnUpdate(string input, bool keepsAuthority)
    {
        var first = await CreateAsync(Certificate, Inputs(Certificate));

        var second = await CreateAsync(
            Certificate, Inputs(Certificate).WithSpec(input, keepsAuthority ? new(60) : new("2")));

        Assert.NotEqual(first.Text("certificate"), second.Text("certificate"));
        Assert.Equal(keepsAuthority, first.Text("caCertificate") == second.Text("caCertificate"));
    }

    [Theory]
    [InlineData(Password, "result")]
    [InlineData(Certificate, "caCertificate")]
    public async Task Update_CopyWasDeleted_RestoresItFromTheState(string type, string output)
    {
        var (inputs, provider) = (Inputs(type), _cluster.Provider(new()));
        var state = await CreateAsync(type, inputs);
        var diff = new DiffRequest(UrnOf(type), "id", state, inputs, [], inputs);
        Assert.False((await provider.Diff(diff, default)).Changes);

        _cluster.Objects.Clear();
        Assert.True((await provider.Diff(diff, default)).Changes);
        await provider.Update(new(UrnOf(type), "id", state, inputs, TimeSpan.Zero, [], false, inputs), default);

        Assert.Equal(state.Text(output), (await CreateAsync(type, inputs)).Text(output));
    }

    [Fact]
    public async Task Create_SeveralPasswords_DifferAndShareOneSecret()
    {
        string[] keys = ["auth", "own", "user-app"];

        var all = await Task.WhenAll(keys.Select(key => CreateAsync(Password, Inputs(Password, key))));
        await DeleteAsync(Password, all[0]);

        Assert.Distinct(all.Select(one => one.Text("result")));
        Assert.Equal(keys[1..], _cluster.Objects["Secret prod/cache-generated"].SecretTexts().Select(one => one.Key));
    }

    [Fact]
    public async Task Create_SecretOfSomethingElse_IsRefused()
    {
        var other = _cluster.Add("Secret", "cache-generated", "other");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(Password, Inputs(Password)));

        Assert.StartsWith("RI4613 Secret prod/cache-generated: ", refused.Message);
        Assert.Same(other, Assert.Single(_cluster.Objects).Value);
    }

    [Fact]
    public async Task Create_CopyOfTheCertificateIsNewer_IsRefused()
    {
        var inputs = Inputs(Certificate);
        await CreateAsync(Certificate, inputs);
        _cluster.Objects["Secret prod/cache-generated"]["data"]!["certificate"] =
            Convert.ToBase64String("""{"format":2}"""u8);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync(Certificate, inputs));

        Assert.StartsWith("RI5010 Secret prod/cache-generated: ", refused.Message);
    }

    private static Urn UrnOf(string type) => new($"urn:pulumi:dev::shop::redisinfra:index:{type}::cache");

    private static Bag Inputs(string type, string key = "auth") => type == Password
        ? Bags.Declare(new GeneratedPasswordSpec(key), Bags.Deployment()).Add("initial", new($"{Guid.NewGuid():N}"))
        : Bags.Declare(new GeneratedCertificateSpec("prod/cache", ["cache"], ValidityDays: 30), Bags.Deployment());

    private async Task<Bag> CreateAsync(string type, Bag inputs, RedisInfraProvider? provider = null) =>
        (await (provider ?? _cluster.Provider(new())).Create(new(UrnOf(type), inputs, TimeSpan.Zero, false), default))
            .Outputs!.ToImmutableDictionary();

    private Task DeleteAsync(string type, Bag state, RedisInfraProvider? provider = null)
    {
        var inputs = state.RemoveRange(state.Keys.Except(Inputs(type).Keys));
        provider ??= _cluster.Provider(new());
        return provider.Delete(new(UrnOf(type), "id", state, TimeSpan.Zero, inputs), default);
    }
}
