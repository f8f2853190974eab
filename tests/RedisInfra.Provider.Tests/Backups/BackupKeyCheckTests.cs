using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Tests.Harness.Bags;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>A key that is changed, added or removed is refused, unless its fingerprint is declared.</summary>
public sealed class BackupKeyCheckTests
{
    private const string None = BackupKey.None;

    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:BackupCheck::cache-backup-check");

    private static readonly BackupSettings s_settings = new(
        "prod/cache", BackupTopology.Standalone, [new("0", "a", 6379)], "redis:8.2", "target:b/cache", new(Last: 1));

    private static readonly Dictionary<string, string> s_fingerprints = new()
    {
        ["old"] = new BackupSigner("old").Fingerprint,
        ["new"] = new BackupSigner("new").Fingerprint,
        [None] = None,
    };

    private readonly FakeKubernetes _cluster = new();
    private readonly FakeEngine _engine = new();

    /// <summary>Each Secret first has its own name as its key.</summary>
    public BackupKeyCheckTests()
    {
        WriteKey("old", "old");
        WriteKey("new", "new");
    }

    [Fact]
    public async Task Create_NoFingerprintIsDeclared_ComparesWithTheTarget_AndThenRequiresThatKey()
    {
        var created = await _cluster.Provider(_engine).Create(new(s_urn, Inputs("old"), default, false), default);

        Assert.Null(Assert.Single(_cluster.Jobs).Job.ReadSettings()!.RequiredFingerprint);
        Assert.Equal(s_fingerprints["old"], created.Outputs!.ToImmutableDictionary().Text("requiredFingerprint"));
    }

    [Theory]
    [InlineData("old", "new")]
    [InlineData("old", None)]
    [InlineData(None, "new")]
    public async Task Update_OtherSecret_IsRefusedUntilItsFingerprintIsDeclared(string before, string after)
    {
        AddCronJob(before);
        foreach (var isPreview in new[] { true, false })
            await AssertRefusedAsync(Inputs(before), Inputs(after), isPreview);
        Assert.Empty(_cluster.Jobs);

        var required = await UpdateAsync(Inputs(before), Inputs(after, declared: after));

        Assert.Equal(s_fingerprints[after], required);
        Assert.Equal(["check-target", "backup"], _cluster.Jobs.Select(job => job.Command));
        Assert.All(_cluster.Jobs, job => Assert.Equal(required, job.Job.ReadSettings()!.RequiredFingerprint));
    }

    [Fact]
    public async Task Preview_OnlyTheSecretHasChanged_ShowsAnUpdateAndRefusesIt()
    {
        AddCronJob("old");
        Assert.False(await HasChangesAsync());

        WriteKey("old", "new");

        Assert.True(await HasChangesAsync());
        await AssertRefusedAsync(Inputs("old"), Inputs("old"), isPreview: true);

        async Task<bool?> HasChangesAsync()
        {
            var inputs = Inputs("old");
            var diff = await _cluster.Provider(_engine).Diff(new(s_urn, "id", inputs, inputs, [], inputs), default);
            return diff.Changes;
        }
    }

    [Fact]
    public async Task Update_NewFingerprintButThePreviousKey_OnlyThePreviewHopesForTheSecret()
    {
        AddCronJob("old");
        var declared = Inputs("old", declared: "new");

        await UpdateAsync(Inputs("old"), declared, isPreview: true);

        Assert.Contains(_engine.Lines, line => line.Message.Contains("RI7050"));
        await AssertRefusedAsync(Inputs("old"), declared, isPreview: false);
    }

    [Fact]
    public async Task Update_RollsBackARotationThatFailed_NeedsNoFingerprint()
    {
        AddCronJob("old");
        var state = Inputs("new", declared: "new").Add("requiredFingerprint", new(s_fingerprints["new"]));

        Assert.Equal(s_fingerprints["old"], await UpdateAsync(state, Inputs("old")));
    }

    [Fact]
    public Task Update_CronJobWasDeleted_ComparesWithTheState() => AssertRefusedAsync(
        Inputs("old").Add("requiredFingerprint", new(s_fingerprints["old"])), Inputs("new"), isPreview: false);

    private static ImmutableDictionary<string, PropertyValue> Inputs(string secret, string? declared = null)
    {
        var settings = s_settings with { IsEncrypted = secret != None };
        var variable = Map(("name", new(BackupLayout.Settings)), ("value", new(Document.Write(settings))));
        var volume = Map(("name", new(BackupKey.Entry)), ("secret", Map(("secretName", new(secret)))));
        var pod = Map(
            ("containers", List(Map(("env", List(variable))))), ("volumes", secret == None ? List() : List(volume)));
        var template = Map(("metadata", Map(("labels", Map(("a", new("b")))))), ("spec", pod));
        var spec = new BackupCheckSpec("cache-backup", settings, "app.kubernetes.io/instance=cache")
        {
            KeyFingerprint = declared is null ? null : s_fingerprints[declared],
        };
        return Declare(spec, Deployment()).Add("job", Map(("template", template)));
    }

    private void WriteKey(string secret, string key) =>
        _cluster.Add("Secret", secret)["data"] = ObjectFacts.SecretData(KeyValuePair.Create(BackupKey.Entry, key));

    private void AddCronJob(string key)
    {
        var settings = JsonSerializer.Serialize(
            Document.Write(s_settings with { RequiredFingerprint = s_fingerprints[key] }));
        _cluster.Add("CronJob", "cache-backup")["spec"] = JsonNode.Parse($$"""
            { "jobTemplate": { "spec": { "template": { "spec": { "containers": [{ "env": [
              { "name": "{{BackupLayout.Settings}}", "value": {{settings}} }
            ] }] } } } } }
            """);
    }

    private async Task AssertRefusedAsync(
        ImmutableDictionary<string, PropertyValue> state, ImmutableDictionary<string, PropertyValue> inputs,
        bool isPreview)
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => UpdateAsync(state, inputs, isPreview));
        Assert.StartsWith("RI7050", failure.Message);
    }

    /// <returns>The key that the CronJobs will require.</returns>
    private async Task<string?> UpdateAsync(
        ImmutableDictionary<string, PropertyValue> state, ImmutableDictionary<string, PropertyValue> inputs,
        bool isPreview = false)
    {
        var response = await _cluster.Provider(_engine).Update(
            new(s_urn, "id", state, inputs, default, [], isPreview, state.Remove("requiredFingerprint")), default);
        return response.Outputs!.ToImmutableDictionary().Text("requiredFingerprint");
    }
}
