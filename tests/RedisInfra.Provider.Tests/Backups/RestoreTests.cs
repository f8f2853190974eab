using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Provider.Tests.Harness.Bags;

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
    private readonly FakeKubernetes _cluster = new() { JobResult = Document.Write(s_plan) };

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
        Assert.Empty(Written);
    }

    [Fact]
    public async Task Preview_NoServersButAKeptPvc_Warns()
    {
        _cluster.Add("PersistentVolumeClaim", "cache-data");

        await CheckAsync(s_latest, preview: true);

        Assert.Contains("existing PVCs: cache-data. If these have keys, the restore is refused", Output);
    }

    [Fact]
    public async Task Record_ExistsFromTheCheckUntilTheRestoreHasFinished()
    {
        await CheckAsync(s_latest);
        Assert.Equal(s_plan.Summary, Unfinished);
        await FailToRestoreAsync();
        Assert.Equal(s_plan.Summary, Unfinished);

        await RestoreAsync(s_latest);

        Assert.Empty(Written);
    }

    [Fact]
    public async Task Restore_RecordIsGoneBeforeItHasFinished_Fails()
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();
        _cluster.Objects.Remove("Secret prod/cache-restore");

        await UpdateAsync(s_check, Inputs(s_latest), Inputs(s_latest));
        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(s_latest));

        Assert.Contains("was abandoned", failure.Message);
    }

    [Theory]
    [InlineData(true, "4", true)]
    [InlineData(true, "3", false)]
    [InlineData(false, "4", false)]
    public async Task Lock_Update_IsOnlyRefusedIfItMovesKeysOfARestore(bool hasBegun, string layout, bool isRefused)
    {
        await CheckAsync(s_latest);
        if (hasBegun)
            await FailToRestoreAsync();
        var repaired = s_latest with { Image = "redis:9" };

        var failure = await Record.ExceptionAsync(
            () => UpdateAsync(s_check, Inputs(s_latest, layout: "3"), Inputs(repaired, layout: layout)));

        Assert.Equal(isRefused ? "RI7033" : null, failure?.Message[..6]);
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

        await CheckAsync(s_latest);
        await RestoreAsync(s_latest);
        foreach (var resource in new[] { s_check, s_restore })
            await UpdateAsync(resource, Inputs(s_latest), Inputs(s_latest with { Image = "valkey:9" }));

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
    public async Task Check_AnotherRequestAfterAFailure_IsRefused()
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => CheckAsync(s_other));

        Assert.Contains("The restore of backup one", failure.Message);
        Assert.Contains("--abandon", failure.Message);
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

        await UpdateAsync(s_check, Inputs(s_latest), Inputs(s_latest with { Servers = [new("1", "b", 6379)] }));

        Assert.Equal(hasSucceeded, _cluster.Objects.ContainsKey(Job));
    }

    [Fact]
    public async Task Restore_TheJobFindsTheKeysOfAKeptVolume_HasNotBegun()
    {
        await CheckAsync(s_latest);
        AddKeys();
        _cluster.JobFailure = new(SharedErrors.ServersHaveKeys.At("a"), SharedErrors.NothingRestored.At("a"));

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => RestoreAsync(s_latest));
        var preview = await Assert.ThrowsAnyAsync<Exception>(() => CheckAsync(s_latest, preview: true));
        await DeleteAsync();

        Assert.Contains("Remove restore to go on with the keys that the servers have", refused.Message);
        Assert.StartsWith("RI7030", preview.Message);
        Assert.DoesNotContain("RI7033", Output);
    }

    [Theory]
    [InlineData("{", "is damaged")]
    [InlineData("""{"format":2}""", "has format 2")]
    public async Task Record_IsUnreadable_BlocksTheRestoreButNotItsRemoval(string text, string flaw)
    {
        await CheckAsync(s_latest);
        _cluster.Objects["Secret prod/cache-restore"]["data"] =
            ObjectFacts.SecretData(KeyValuePair.Create("record", text));

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CheckAsync(s_other));
        await DeleteAsync();

        Assert.Matches($"^RI5010 .*{flaw}.*redisinfra restore cache --abandon", refused.Message);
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

    [Fact]
    public async Task Delete_AfterAFailedJob_WarnsAndLeavesNothing()
    {
        await CheckAsync(s_latest);
        await FailToRestoreAsync();

        await DeleteAsync();

        Assert.Empty(Written);
        Assert.Matches("(?s)RI7033 .*only some of its keys", Output);
    }

    /// <param name="layout">Makes them the inputs of the lock.</param>
    private static ImmutableDictionary<string, PropertyValue> Inputs(
        BackupSettings settings, string? image = null, string? memory = null, string? layout = null)
    {
        var variable = Map(("name", new(BackupLayout.Settings)), ("value", new(Document.Write(settings))));
        var server = Map(("name", new("server")), ("resources", Map(("requests", Map()), ("limits", Map()))));
        var pod = Map(
            ("serviceAccountName", new("cache-restore")), ("initContainers", List(server)),
            ("containers", List(Map(("env", List(variable))))));
        var template = Map(("metadata", Map(("labels", Map(("a", new("b")))))), ("spec", pod));
        var spec = new RestoreSpec("cache-restore", settings, Pods) { ServerImage = image, ServerMemory = memory };
        return Of(
            ("kind", new(layout is null ? RestoreSpec.Kind : RestoreSpec.LockKind)),
            ("spec", InputValues.Write(spec with { Layout = layout })), ("kubernetes", Deployment()),
            ("job", Map(("template", template))));
    }

    private Task UpdateAsync(
        Urn resource, ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> now) =>
        _cluster.Provider(_engine).Update(new(resource, "id", old, now, default, [], false, old), default);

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
