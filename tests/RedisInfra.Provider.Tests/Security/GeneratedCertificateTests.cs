using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using Moq;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Security;

/// <summary>Applications trust the CA, so only <c>tls.revision</c> may replace it.</summary>
public sealed class GeneratedCertificateTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:GeneratedCertificate::cache");
    private static readonly DateTimeOffset s_start = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;
    private DateTimeOffset _now = s_start;
    private ImmutableDictionary<string, PropertyValue> _inputs = [];
    private ImmutableDictionary<string, PropertyValue> _outputs = [];

    public GeneratedCertificateTests()
    {
        var time = new Mock<TimeProvider> { CallBase = true };
        time.Setup(clock => clock.GetUtcNow()).Returns(() => _now);
        _provider = new RedisInfraProvider(_engine, new ProviderEnvironment(
            time.Object, (_, _) => throw new InvalidOperationException("not needed"), CancellationToken.None));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(90)]
    [InlineData(3650)]
    public async Task Up_SeveralRenewalsByAge_ClientsTrustEachWithTheFirstCa(int days)
    {
        await UpAsync(days);
        var authority = Text("caCertificate");
        for (var renewal = 0; renewal < 2; renewal++)
        {
            _now += TimeSpan.FromDays(days) * 0.5;
            Assert.False(await UpAsync(days));
            _now += TimeSpan.FromDays(days) * 0.25;

            Assert.True(await UpAsync(days));

            Assert.Equal(authority, Text("caCertificate"));
            Assert.Equal(_now.AddDays(days), End("certificate"));
            Assert.True(IsTrustedBy(authority));
        }

        Assert.Empty(_engine.Lines);
    }

    [Theory]
    [InlineData(90, 3650, "cache")]
    [InlineData(3650, 90, "cache")]
    [InlineData(90, 90, "redis.example.com")]
    public async Task Up_OtherValidityOrNames_KeepsTheCa(int before, int days, string name)
    {
        await UpAsync(before);
        var authority = Text("caCertificate");
        _now = _now.AddDays(70);

        await UpAsync(days, name);

        Assert.Equal((authority, _now.AddDays(days)), (Text("caCertificate"), End("certificate")));
        using var certificate = X509Certificate2.CreateFromPem(Text("certificate"));
        Assert.True(certificate.MatchesHostname(name) && IsTrustedBy(authority));
    }

    [Fact]
    public async Task Up_ARevisionThatWasPrepared_UsesTheCaThatApplicationsAlreadyTrust()
    {
        await UpAsync(90);
        var certificate = Text("certificate");
        await UpAsync(90, next: "2");
        var prepared = Text("nextCaCertificate");
        await UpAsync(90, name: "other", next: "2");
        await UpAsync(90, revision: "2");

        Assert.NotEqual(certificate, Text("certificate"));
        Assert.True(IsTrustedBy(prepared));
        Assert.Equal("", Text("nextCaCertificate"));
        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Up_AnotherRevisionThanWasPrepared_WarnsOfTheLockout()
    {
        await UpAsync(90, next: "2");
        var prepared = Text("nextCaCertificate");

        await UpAsync(90, revision: "leaked");

        Assert.False(IsTrustedBy(prepared));
        Assert.EndsWith("[effect: lockout]", _engine.Lines.First().Message);
    }

    [Fact]
    public async Task Up_ValidityBeyondTheCa_PreviewAndUpWarn()
    {
        await UpAsync(90);

        await UpAsync(36_500);

        Assert.Equal(End("caCertificate"), End("certificate"));
        Assert.Equal(2, _engine.Lines.Count);
        Assert.All(_engine.Lines, line => Assert.Equal(LogSeverity.Warning, line.Severity));
        Assert.All(_engine.Lines, line => Assert.Matches("^RI4646 .* 2059-12-25.* tls.revision", line.Message));
    }

    [Fact]
    public async Task Up_LastYearOfTheCa_WarnsInEveryRun_AndRenewsUpToItsEnd()
    {
        await UpAsync(90);
        var (authority, end) = (Text("caCertificate"), End("caCertificate"));
        foreach (var (daysLeft, isRenewed) in new[] { (360, true), (359, false), (60, true), (1, false) })
        {
            _now = end.AddDays(-daysLeft);
            _engine.Lines.Clear();

            Assert.Equal(isRenewed, await UpAsync(90));

            Assert.StartsWith("RI4646 ", _engine.Lines[0].Message);
            Assert.True(IsTrustedBy(authority));
        }
    }

    [Fact]
    public async Task Up_CaHasEnded_IsRefusedUntilTheRevisionChanges()
    {
        await UpAsync(90);
        var authority = Text("caCertificate");
        _now = End("caCertificate").AddDays(1);

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpAsync(90));
        await UpAsync(90, revision: "2");

        Assert.StartsWith("RI4646 ", error.Message);
        Assert.False(IsTrustedBy(authority));
        Assert.True(IsTrustedBy(Text("caCertificate")));
        Assert.All(_engine.Lines, line => Assert.EndsWith("[effect: lockout]", line.Message));
    }

    [Theory]
    [InlineData("1", true)]
    [InlineData("2", false)]
    public async Task Preview_OfAnUpdate_KnowsTheCaUnlessTheRevisionChanges(string revision, bool isKnown)
    {
        await UpAsync(90);
        var inputs = Bags.Declare(new GeneratedCertificateSpec("prod/cache", ["other"], 90) { Revision = revision });

        var preview = await _provider.Update(
            new UpdateRequest(s_urn, "prod/cache", _outputs, inputs, TimeSpan.Zero, [], true, _inputs), default);

        Assert.Equal(isKnown ? _outputs["caCertificate"] : PropertyValue.Computed, preview.Outputs!["caCertificate"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_WithTheSameNamesAndValidity_KeepsTheCertificate(bool isPreview)
    {
        await UpAsync(90);

        var updated = await _provider.Update(
            new UpdateRequest(s_urn, "prod/cache", _outputs, _inputs, TimeSpan.Zero, [], isPreview, _inputs), default);

        Assert.Equal(_outputs["certificate"], updated.Outputs!["certificate"]);
        Assert.Equal(_outputs["privateKey"], updated.Outputs["privateKey"]);
    }

    /// <summary>Does what an engine does, and returns whether something has changed.</summary>
    private async Task<bool> UpAsync(int days, string name = "cache", string revision = "1", string? next = null)
    {
        var spec = new GeneratedCertificateSpec("prod/cache", [name], days) { Revision = revision };
        spec = spec with { NextRevision = next };
        var inputs = Bags.Declare(spec).Remove("kubernetes");
        if (_outputs.IsEmpty)
        {
            var created = await _provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), default);
            (_inputs, _outputs) = (inputs, created.Outputs!.ToImmutableDictionary());
            return true;
        }

        var diff = await _provider.Diff(new DiffRequest(s_urn, "prod/cache", _outputs, inputs, [], _inputs), default);
        if (diff.Changes is not true)
            return false;
        Task<UpdateResponse> UpdateAsync(bool preview) => _provider.Update(
            new UpdateRequest(s_urn, "prod/cache", _outputs, inputs, TimeSpan.Zero, [], preview, _inputs), default);
        await UpdateAsync(preview: true);
        var updated = await UpdateAsync(preview: false);
        (_inputs, _outputs) = (inputs, updated.Outputs!.ToImmutableDictionary());
        return true;
    }

    private string Text(string output) => _outputs[output].TryGetString(out var text) ? text : "";

    private DateTimeOffset End(string output)
    {
        using var certificate = X509Certificate2.CreateFromPem(Text(output));
        return certificate.NotAfter;
    }

    private bool IsTrustedBy(string authority)
    {
        using var root = X509Certificate2.CreateFromPem(authority);
        using var certificate = X509Certificate2.CreateFromPem(Text("certificate"));
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = _now.LocalDateTime;
        return chain.Build(certificate);
    }
}
