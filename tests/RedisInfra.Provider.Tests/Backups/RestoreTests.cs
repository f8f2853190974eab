using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Provider.Tests.Bags;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>A restore is checked first, continues after a failure, and never runs twice.</summary>
public sealed class RestoreTests
{
    private const string Pods = "app.kubernetes.io/instance=cache";
    private const string Job = "Job prod/cache-restore";

    private static readonly Urn s_check = new("urn:pulumi:dev::redis::redisinfra:index:DataImportCheck::check");
    private static readonly Urn s_restore = new("urn:pulumi:dev::redis::redisinfra:index:DataImport::restore");

    private static readonly RestorePlan s_plan =
        new("backup one: 5 keys in 1 KiB", TimeSpan.FromSeconds(9), (100 << 20) + 1) { Id = "one" };

    private static readonly BackupSettings s_latest = new(
        "prod/cache", BackupTopology.Standalone, [new("0", "a", 6379)], "redis:8", "target:b/cache", new(Last: 1))
    { Restore = new() { Backup = "latest" } };

    private static readonly BackupSettings s_other = s_latest with { Restore = new() { Backup = "two" } };

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new() { JobResult = BackupJson.Line(s_plan) };

    private string Jobs =>
        string.Join(", ", _cluster.Jobs.Select(run => $"{run.Command} {run.Job.ReadSettings()!.Restore!.Backup}"));

    private string? Unfinished =>
        _cluster.Objects["Secret prod/cache-restore"].SecretText(RestoreSecret.UnfinishedEntry);

    private IEnumerable<string> Written => _cluster.Objects.Keys.Except(["Pod prod/cache-0"]);

    private string Output => string.Join('\n', _engine.Lines.Select(line => line.Message));

    [Fact]
    public async Task Preview_NothingExistsYet_ShowsThePlanAndWritesNothing()
    {
        await CheckAsync(s_latest, preview: true);

        Assert.Equal(
            "restores backup one: 5 keys in 1 KiB, in about 9 s [effect: data]\n"
            + "its Job requests 101.0 MiB of memory, may run for 2 h 0 min, and may use 256.0 MiB of its node's disk",
            Output);
        var job = Assert.Single(_cluster.Jobs).Job;
        Assert.NotNull(job.AgentFiles);
        Assert.DoesNotContain("serviceAccountName", $"{job.Spec}");
        Assert.Empty(Written);
    }

    [Theory]
    [InlineData("there is no backup", true)]
    [InlineData("rclone can't reach it", false)]
    [InlineData("Job prod/x can't become ready", false)]
    public async Task Plan_Fails_APreviewOnlyFailsIfUpWould(string why, bool isRefused)
    {
        Fail(why, isRefused);

        var failure = await Record.ExceptionAsync(() => CheckAsync(s_latest, preview: true));

        Assert.Contains(why, isRefused ? failure.Message : Assert.Single(_engine.Unchecked));
        await Assert.ThrowsAnyAsync<DiagnosticException>(() => CheckAsync(s_latest));
        Assert.Empty(Written);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_ServersHaveKeys_IsRefused(bool preview)
    {
        AddKeys();

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => CheckAsync(s_latest, preview));

        Assert.Matches("RI7030 .* cache-0 has 3 keys", failure.Message);
        Assert.Equal(("plan-restore latest", 0), (Jobs, Written.Count()));
        Assert.Equal([0], Assert.Single(_cluster.Jobs[0].Job.ReadSettings()!.Restore!.Occupied!).Databases);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Preview_ServersHaveKeys_IsRefusedWithOrWithoutTheComparison(bool canCompare)
    {
        AddKeys();
        _cluster.JobFailure = canCompare
            ? new DiagnosticException(SharedErrors.KeysLookLost.At("prod/cache"))
            : new UnreachableException(SharedErrors.JobFailed.At("Job"));

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => CheckAsync(s_latest, preview: true));

        Assert.StartsWith("RI7030", failure.Message);
        Assert.Equal(canCompare, failure.Message.Contains("RI7060"));
        Assert.DoesNotContain("RI7006", failure.Message);
    }

    [Fact]
    public async Task Preview_NoServersButAKeptPvc_Warns()
    {
        _cluster.Add("PersistentVolumeClaim", "cache-data");

        await CheckAsync(s_latest, preview: true);

        Assert.Contains("existing PVCs: cache-data. If these have keys, the restore is refused", Output);
    }

    [Fact]
    public async Task Restore_OfNamedShards_AcceptsKeys_AndEachRestoreHasAnotherMarker()
    {
        AddKeys();
        var unknown = await Assert.ThrowsAsync<DiagnosticException>(() => CheckAsync(Filling(shard: 1)));

        for (var accident = 0; accident < 2; accident++)
        {
            await CheckAsync(Filling(shard: 0));
            await RestoreAsync(Filling(shard: 0));
            Assert.Equal("", Unfinished);
            await DeleteAsync();
        }

        Assert.Matches("RI7062 .* no shard 1", unknown.Message);
        var restores = _cluster.Jobs.Where(run => run.Command == BackupLayout.RestoreCommand);
        Assert.Equal(2, restores.DistinctBy(run => run.Job.ReadSettings()!.Restore!.Run).Count());
    }

    [Fact]
    public async Task Record_StopsBackups_OnlyWhileKeysMayBeMissing()
    {
        await CheckAsync(s_latest);
        await RefuseBeforeWritingAsync(s_latest);
        Assert.Equal("", Unfinished);

        await FailToRestoreAsync();
        Assert.Equal(s_plan.Summary, Unfinished);
        await RefuseBeforeWritingAsync(s_latest);
        Assert.Equal(s_plan.Summary, Unfinished);

        await CheckAsync(Filling(shard: 0));
        await RefuseBeforeWritingAsync(Filling(shard: 0));
        Assert.Equal(s_plan.Summary, Unfinished);
        await RestoreAsync(Filling(shard: 0));
        Assert.Equal("", Unfinished);
    }

    [Fact]
    public async Task Restore_AnApplicationHasDeletedTheMarker_StaysUnfinished_AndItsRemovalWarns()
    {
        await CheckAsync(s_latest);
        _cluster.JobFailure = new(SharedErrors.RestoreStopped.At("prod/cache"));
        await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(s_latest));
        AddKeys();
        _cluster.JobFailure = new(
            SharedErrors.ServersHaveKeys.At("prod/cache"), SharedErrors.KeysLookLost.At("prod/cache"),
            SharedErrors.NothingRestored.At("prod/cache"));

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(s_latest));

        Assert.Contains("list all shards that it should have filled", refused.Message);
        Assert.DoesNotContain("RI7060", refused.Message);
        Assert.Equal(s_plan.Summary, Unfinished);
        await DeleteAsync();
        Assert.Contains("the servers may have only some of its keys", Output);
    }

    [Fact]
    public async Task Check_AServerDoesNotAnswer_SaysSo()
    {
        AddKeys();
        _cluster.Agent = null;

        await CheckAsync(s_latest, preview: true);

        Assert.Contains("the keys of cache-0", Assert.Single(_engine.Unchecked));
    }

    [Fact]
    public async Task Restore_FailsOnce_ContinuesWithTheSameBackup_AndNeverRunsAgain()
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();
        Assert.True(await HasWorkAsync());

        foreach (var settings in new[] { s_latest, s_latest with { Image = "valkey:9" } })
        {
            await CheckAsync(settings);
            await RestoreAsync(settings);
        }

        Assert.Equal("plan-restore latest, restore one, restore one", Jobs);
        Assert.False(await HasWorkAsync());
    }

    [Theory]
    [InlineData(false, "", "101Mi")]
    [InlineData(true, "mirror/redis:7", "1Gi")]
    public async Task Restore_TemporaryServer_OnlyGetsADeclaredImage(bool isDeclared, string image, string memory)
    {
        await CheckAsync(s_latest);
        var inputs = isDeclared ? Inputs(s_latest, image, memory) : Inputs(s_latest);

        await _cluster.Provider(_engine).Create(new(s_restore, inputs, default, false), default);

        var server = _cluster.Jobs[^1].Job.Spec["template"]!["spec"]!["initContainers"]![0]!;
        Assert.Equal((image, memory), ($"{server["image"]}", $"{server["resources"]!["limits"]!["memory"]}"));
        Assert.Equal(isDeclared ? "redis-server" : null, (string?)server["command"]?[0]);
    }

    [Fact]
    public async Task Check_AnotherRequestAfterAFailure_NeedsEmptyServers_AndDeletesTheOldJob()
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => CheckAsync(s_other));
        Assert.Contains("may be from the restore of backup one", failure.Message);
        Assert.StartsWith("RI7025", (await Record.ExceptionAsync(() => RestoreAsync(s_other))).Message);
        _cluster.Objects.Remove("Pod prod/cache-0");
        await CheckAsync(s_other);

        Assert.EndsWith("plan-restore two", Jobs);
        Assert.DoesNotContain(Job, _cluster.Objects.Keys);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Check_ServersChangeUnderAJob_StopsItUnlessItHasSucceeded(bool hasSucceeded)
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();
        _cluster.Objects[Job]["status"] =
            JsonNode.Parse($$"""{ "conditions": [{ "type": "Complete", "status": "{{hasSucceeded}}" }] }""");
        var (old, more) = (Inputs(s_latest), Inputs(s_latest with { Servers = [new("1", "b", 6379)] }));

        await _cluster.Provider(_engine).Update(new(s_check, "id", old, more, default, [], false, old), default);

        Assert.Equal(hasSucceeded, _cluster.Objects.ContainsKey(Job));
    }

    [Fact]
    public async Task Restore_TheJobFindsTheKeysOfAKeptVolume_HasNotBegun()
    {
        await CheckAsync(s_latest);
        AddKeys();
        _cluster.JobFailure = new(ShardKeys.Refusal("prod/cache", "they have 3 keys"));

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(s_latest));
        var preview = await Assert.ThrowsAnyAsync<Exception>(() => CheckAsync(s_latest, preview: true));
        await DeleteAsync();

        Assert.Contains("To go on with the keys that the servers have, remove restore", refused.Message);
        Assert.StartsWith("RI7030", preview.Message);
        Assert.DoesNotContain("RI7033", Output);
    }

    [Fact]
    public async Task Delete_AfterTheRestore_LeavesNothing()
    {
        await CheckAsync(s_latest);
        await RestoreAsync(s_latest);

        await DeleteAsync();

        Assert.Empty(Written);
        Assert.DoesNotContain("RI7033", Output);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("target:b/cache: one", "cache-0 may have only some of its keys")]
    [InlineData(null, "it isn't known whether it wrote any keys")]
    public async Task Delete_AfterAFailedJob_WarnsOnlyOfWhatTheServersSay(string? note, string? warning)
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();
        _cluster.Agent = note is null ? null
            : (_, _) => AgentReply.Done with { Server = new("db0:keys=3", "", true, 16) { Restore = note } };

        await DeleteAsync();

        Assert.Empty(Written);
        Assert.Equal(warning is not null, Output.Contains("RI7033"));
        Assert.Contains(warning ?? "", Output);
        Assert.DoesNotContain("empty", Output);
    }

    [Fact]
    public async Task Delete_AfterTheServers_DoesNotSpeakOfNewBackups()
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();
        _cluster.Objects.Remove("Pod prod/cache-0");

        await DeleteAsync();

        Assert.Matches("RI7033 .*no server is left", Output);
        Assert.DoesNotContain("New backups", Output);
    }

    internal static ImmutableDictionary<string, PropertyValue> Inputs(
        BackupSettings settings, string? image = null, string? memory = null)
    {
        var variable = Map(("name", new(BackupLayout.Settings)), ("value", new(BackupJson.Line(settings))));
        var server = Map(("name", new("server")), ("resources", Map(("requests", Map()), ("limits", Map()))));
        var pod = Map(
            ("serviceAccountName", new("cache-restore")), ("initContainers", List(server)),
            ("containers", List(Map(("env", List(variable))))));
        var template = Map(("metadata", Map(("labels", Map(("a", new("b")))))), ("spec", pod));
        var spec = new RestoreSpec("cache-restore", settings, Pods) { ServerImage = image, ServerMemory = memory };
        return Of(
            ("kind", new(RestoreSpec.Kind)), ("spec", InputValues.Write(spec)), ("kubernetes", Deployment()),
            ("job", Map(("template", template))));
    }

    private static BackupSettings Filling(int shard) =>
        s_latest with { Restore = s_latest.Restore! with { Scope = new() { Shards = [shard] } } };

    private async Task RefuseBeforeWritingAsync(BackupSettings settings)
    {
        _cluster.JobFailure = new(SharedErrors.KeysDoNotFit.At("a"), SharedErrors.NothingRestored.At("a"));
        await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(settings));
        _cluster.JobFailure = null;
    }

    private void Fail(string why, bool isRefused = true)
    {
        var failure = SharedErrors.JobFailed.At("Job", $"The Job has failed: {why}.");
        _cluster.JobFailure = isRefused ? new DiagnosticException(failure) : new UnreachableException(failure);
    }

    private void AddKeys()
    {
        _cluster.AddPod("cache-0");
        _cluster.Agent = (_, _) => AgentReply.Done with { Server = new("role:master\ndb0:keys=3", "", true, 16) };
    }

    /// <summary>It leaves its Job, and some keys.</summary>
    private async Task FailToRestoreAsync()
    {
        Fail("its node is gone");
        await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(s_latest));
        _cluster.JobFailure = null;
        _cluster.Add("Job", "cache-restore");
        AddKeys();
    }

    private async Task<bool?> HasWorkAsync()
    {
        var inputs = Inputs(s_latest);
        return (await _cluster.Provider(_engine).Diff(new(s_check, "id", inputs, inputs, [], inputs), default)).Changes;
    }

    private Task CheckAsync(BackupSettings settings, bool preview = false) =>
        _cluster.Provider(_engine).Create(new(s_check, Inputs(settings), default, preview), default);

    private Task DeleteAsync()
    {
        var inputs = Inputs(s_latest);
        return _cluster.Provider(_engine).Delete(new(s_check, "id", inputs, default, inputs), default);
    }

    private Task RestoreAsync(BackupSettings settings) =>
        _cluster.Provider(_engine).Create(new(s_restore, Inputs(settings), default, false), default);
}
