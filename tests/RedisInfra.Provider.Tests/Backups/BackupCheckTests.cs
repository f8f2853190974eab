using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Provider.Tests.Harness.Bags;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>A new target is tried, and a risky change gets a backup first.</summary>
public sealed class BackupCheckTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:BackupCheck::cache-backup-check");

    private static readonly BackupSettings s_running = new(
        "prod/cache", BackupTopology.Cluster, [new("0", "a", 6379), new("1", "b", 6379)], "redis:8.2", "target:b/cache",
        new(Last: 1));

    private static readonly Dictionary<string, BackupSettings> s_changes = new()
    {
        ["image"] = s_running with { Image = "valkey:9" },
        ["patch release"] = s_running with { Image = "redis:8.2.1" },
        ["fewer shards"] = s_running with { Servers = [new("0", "a", 6379)] },
        ["more shards"] = s_running with { Servers = [.. s_running.Servers, new("2", "c", 6379)] },
        ["ring"] = s_running with { Ring = "md5" },
        ["consent"] = s_running with { Consent = "change-1" },
        ["retention"] = s_running with { Keep = new(Last: 2) },
        ["target"] = s_running with { Place = "s3://other/cache" },
    };

    private readonly FakeKubernetes _cluster = new();
    private readonly FakeEngine _engine = new();

    private string Commands => string.Join(' ', _cluster.Jobs.Select(job => job.Command));

    [Theory]
    [InlineData("image", "backup")]
    [InlineData("fewer shards", "backup")]
    [InlineData("ring", "backup")]
    [InlineData("consent", "backup")]
    [InlineData("more shards", "")]
    [InlineData("retention", "")]
    [InlineData("target", "check-target")]
    public async Task Update_RunsWhatThePreviewSaid(string change, string commands)
    {
        AddCronJob();

        await UpdateAsync(Inputs(s_running), Inputs(s_changes[change]), preview: true);
        Assert.Equal("", Commands);
        Assert.Equal(commands == "backup", _engine.Lines.Any(line => line.Message.StartsWith("a backup is taken")));
        await UpdateAsync(Inputs(s_running), Inputs(s_changes[change]));

        Assert.Equal(commands, Commands);
        Assert.All(_cluster.Jobs, job => Assert.Equal(
            ("redis:8.2", 2), (job.Job.ReadSettings()!.Image, job.Job.ReadSettings()!.Servers.Count)));
    }

    [Theory]
    [InlineData("fewer shards", "backup")]
    [InlineData("retention", "")]
    public async Task Update_SettingsOfTheCronJobAreUnreadable_ComparesWithTheState(string change, string commands)
    {
        AddCronJob(settings: "{");

        await UpdateAsync(Inputs(s_running), Inputs(s_changes[change]));

        Assert.Equal(commands, Commands);
    }

    [Theory]
    [InlineData("patch release", "")]
    [InlineData("consent", "change-")]
    [InlineData("image", "change-")]
    [InlineData("fewer shards", "A backup is needed")]
    public async Task Update_BrokenServerCannotBeBackedUp_GoesAheadIfItCanBeRolledBack(string change, string refusal)
    {
        AddCronJob();
        _cluster.Add("Pod", "cache-0");
        _cluster.JobFailure = new DiagnosticException(SharedErrors.NoConsistentSnapshot.At("prod/cache"));
        var inputs = Inputs(s_changes[change]);

        var message = (await Record.ExceptionAsync(() => UpdateAsync(Inputs(s_running), inputs)))?.Message ?? "";

        Assert.Equal(refusal == "", message == "");
        Assert.Contains(refusal, message);
        foreach (var code in message.Split(' ').Where(word => word.StartsWith("change-")))
            await UpdateAsync(Inputs(s_running), inputs.WithSpec("allowDataLoss", new(code)));
    }

    [Fact]
    public async Task Update_RevertsAChangeThatFailed_NeedsNoBackup()
    {
        AddCronJob();

        await UpdateAsync(Inputs(s_changes["image"]), Inputs(s_running));

        Assert.Equal("", Commands);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_BackupFails_StopsUnlessItIsSwitchedOff(bool isRefused)
    {
        AddCronJob();
        _cluster.JobFailure = isRefused
            ? new DiagnosticException(SharedErrors.NoConsistentSnapshot.At("prod/cache"))
            : new UnreachableException(SharedErrors.JobFailed.At("Job"));

        var failure = await Assert.ThrowsAnyAsync<Exception>(
            () => UpdateAsync(Inputs(s_running), Inputs(s_changes["image"])));

        Assert.Contains("no key was moved. A backup is needed because the image changes", failure.Message);
        await UpdateAsync(Inputs(s_running), Inputs(s_changes["image"]).WithSpec("beforeChanges", new(false)));
    }

    [Theory]
    [InlineData("patch release", false)]
    [InlineData("image", true)]
    [InlineData("consent", true)]
    public async Task Update_RestoreIsUnfinished_NeedsConsentUnlessItCanBeRolledBack(string change, bool needsConsent)
    {
        AddCronJob();
        _cluster.Add("Secret", "cache-restore")["data"] = new JsonObject { [RestoreSecret.UnfinishedEntry] = "b25l" };
        _cluster.JobFailure = new(RestoreSecret.Unfinished("prod/cache", "backup one"));
        var inputs = Inputs(s_changes[change]);

        var previewed = await Record.ExceptionAsync(() => UpdateAsync(Inputs(s_running), inputs, preview: true));
        var refusal = await Record.ExceptionAsync(() => UpdateAsync(Inputs(s_running), inputs));

        Assert.Equal(needsConsent, refusal is not null);
        Assert.Equal(refusal?.Message, previewed?.Message);
        foreach (var code in (refusal?.Message ?? "").Split(' ').Where(word => word.StartsWith("change-")))
            await UpdateAsync(Inputs(s_running), inputs.WithSpec("allowDataLoss", new(code)));
        Assert.Contains(_engine.Lines, line => line.Message.Contains("The update goes on without a backup"));
    }

    [Theory]
    [InlineData("fewer shards")]
    [InlineData("ring")]
    public async Task Update_KeysWouldMoveDuringAnUnfinishedRestore_IsRefusedUntilItIsRolledBack(string change)
    {
        AddCronJob();
        _cluster.JobFailure = new(RestoreSecret.Unfinished("prod/cache", "backup one"));

        var failure = await Assert.ThrowsAnyAsync<Exception>(
            () => UpdateAsync(Inputs(s_running), Inputs(s_changes[change])));

        Assert.Matches("(?s)RI7033 .*--abandon", failure.Message);
        await UpdateAsync(Inputs(s_changes[change]), Inputs(s_running));
    }

    [Theory]
    [InlineData(false, "check-target")]
    [InlineData(true, "check-target backup")]
    public async Task Create_TriesTheTarget_AndBacksUpServersThatRun(bool run, string commands)
    {
        if (run)
            _cluster.Add("Pod", "cache-0");

        await _cluster.Provider(_engine).Create(new(s_urn, Inputs(s_running), default, false), default);

        Assert.Equal(commands, Commands);
    }

    [Fact]
    public async Task Create_SecretsOrEntriesAreMissing_NamesAllBeforeAnyJob()
    {
        _cluster.Add("Secret", "login");
        JobNeed[] needs = [new("Secret", "login", "id"), new("Secret", "key", "key")];
        var inputs = Inputs(s_running).WithSpec("needs", InputValues.Write(needs));

        var failure = await Assert.ThrowsAnyAsync<Exception>(
            () => _cluster.Provider(_engine).Create(new(s_urn, inputs, default, false), default));

        Assert.Matches("(?s)prod/login.*entry \"id\".*prod/key.*doesn't exist", failure.Message);
        Assert.Equal("", Commands);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(BackupSettings settings)
    {
        var variable = Map(("name", new(BackupLayout.Settings)), ("value", new(Document.Write(settings))));
        var template = Map(
            ("metadata", Map(("labels", Map(("a", new("b")))))),
            ("spec", Map(("containers", List(Map(("env", List(variable))))))));
        var spec = new BackupCheckSpec("cache-backup", settings, "app.kubernetes.io/instance=cache");
        return Declare(spec, Deployment()).Add("job", Map(("template", template)));
    }

    private void AddCronJob() => AddCronJob(Document.Write(s_running));

    private void AddCronJob(string settings) => _cluster.Add("CronJob", "cache-backup")["spec"] = JsonNode.Parse($$"""
        { "jobTemplate": { "spec": { "template": { "spec": { "containers": [{ "env": [
          { "name": "{{BackupLayout.Settings}}", "value": {{JsonSerializer.Serialize(settings)}} }
        ] }] } } } } }
        """);

    private Task UpdateAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs,
        bool preview = false) =>
        _cluster.Provider(_engine).Update(new(s_urn, "id", old, inputs, default, [], preview, old), default);
}
