using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>Data is only deleted with its deployment or its pool after a backup.</summary>
public sealed class FinalBackupTests
{
    private const string Pods = "app.kubernetes.io/instance=cache";
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:HealthCheck::cache-last-check");
    private static readonly FinalBackup s_alpha = new("cache/alpha", "cache-alpha-backup", Pods, IsNeeded: true);
    private static readonly FinalBackup s_beta = new("cache/beta", "cache-beta-backup", Pods, IsNeeded: true);

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new() { JobResult = "backup one has 3 keys" };
    private readonly RedisInfraProvider _provider;

    public FinalBackupTests()
    {
        _provider = _cluster.Provider(_engine);
        AddCronJob(s_alpha);
        AddCronJob(s_beta);
        _cluster.AddPod("cache-0");
        _cluster.AddPod("cache-1");
        Answer("db0:keys=3");
    }

    private string Jobs => string.Join(", ", _cluster.Jobs.Select(run => $"{run.Command} {run.Job.Name}"));

    private string Output => string.Join('\n', _engine.Lines.Select(line => line.Message));

    [Fact]
    public async Task Delete_BacksUpWhatLosesItsData_AndNamesTheBackup()
    {
        await DeleteAsync(s_alpha, s_beta with { IsNeeded = false });

        Assert.Equal("backup cache-alpha-backup", Jobs);
        Assert.Null(_cluster.Jobs[0].Job.Owner);
        Assert.Equal("cache/alpha was backed up to target:b before its deletion: backup one has 3 keys", Output);
    }

    [Fact]
    public async Task Delete_TheBackupFindsADrop_WarnsOfIt()
    {
        var drop = SharedErrors.KeysDropped.At("target:b");
        _cluster.JobWarnings = [drop];

        await DeleteAsync(s_alpha);

        Assert.Contains($"{drop}", _engine.Lines.Select(line => line.Message));
    }

    [Theory]
    [InlineData("Job", "see RI7001")]
    [InlineData("CronJob", "CronJob cache-alpha-backup is missing")]
    [InlineData("servers", "none of the servers is running")]
    public async Task Delete_NoBackupCanBeTaken_IsRefusedWithAWayOn(string broken, string reason)
    {
        if (broken == "Job")
            _cluster.JobFailure = new UnreachableException(SharedErrors.NoConsistentSnapshot.At("s3://b"));
        else if (broken == "CronJob")
            _cluster.Objects.Clear();
        else
            KeepPods(0);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => DeleteAsync(s_alpha));

        Assert.Matches($"^RI7083 .*{reason}.*REDISINFRA_SKIP_BACKUP=prod/cache/alpha", refusal.Message);
    }

    [Theory]
    [InlineData(true, "declare the pool again, run up, and then remove the pool")]
    [InlineData(false, "If an up that adds shards has failed, finish it or roll it back first")]
    public async Task Delete_TheCronJobIsOutdated_NamesTheWayOn(bool hasKeyChanged, string remedy)
    {
        var cause = hasKeyChanged ? SharedErrors.BackupKeyChanged : SharedErrors.NoConsistentSnapshot;
        _cluster.JobFailure = new(cause.At("prod/cache/alpha"));

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => DeleteAsync(s_alpha));

        Assert.Contains(remedy, refusal.Message);
    }

    [Fact]
    public async Task Delete_ARestoreIsUnfinished_OnlyAdvisesWhatFitsADeletion()
    {
        _cluster.JobFailure = new(RestoreSecret.Unfinished("prod/cache/alpha", "backup one"));

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => DeleteAsync(s_alpha));

        Assert.Matches("(?s)^RI7083 .*restore cache-alpha --abandon.*SKIP_BACKUP.*RI7033", refusal.Message);
        Assert.DoesNotContain("to continue it", refusal.Message);
    }

    [Fact]
    public async Task Delete_TheVariableNamesAPool_OnlyThatPoolGetsNoBackup()
    {
        Environment.SetEnvironmentVariable(FinalBackup.SkipVariable, "prod/other, prod/cache/alpha");
        try
        {
            await DeleteAsync(s_alpha, s_beta);
        }
        finally
        {
            Environment.SetEnvironmentVariable(FinalBackup.SkipVariable, null);
        }

        Assert.Equal("backup cache-beta-backup", Jobs);
        Assert.StartsWith("no backup of cache/alpha is taken", Output);
    }

    [Theory]
    [InlineData("prod/cache/alpha", true)]
    [InlineData("prod/cache", true)]
    [InlineData("prod/cache/beta", false)]
    [InlineData("staging/cache", false)]
    [InlineData("true", false)]
    public void IsSkipped_OnlyIfTheEntryNamesThePoolOrItsDeployment(string entry, bool isSkipped) =>
        Assert.Equal(isSkipped, s_alpha.IsSkipped("prod", [entry]));

    [Theory]
    [InlineData("loading:0", 2, false)]
    [InlineData("loading:0", 1, true)]
    [InlineData("loading:1", 2, true)]
    [InlineData("number_of_libraries:1", 2, true)]
    [InlineData(null, 2, true)]
    public async Task Delete_NoKeysAreSeen_OnlyNeedsNoBackupIfAllServersAreEmpty(string? info, int pods, bool isTaken)
    {
        Answer(info);
        KeepPods(pods);

        await DeleteAsync(s_alpha);

        Assert.Equal(isTaken, Jobs != "");
    }

    [Fact]
    public async Task Delete_TheCheckIsOnlyReplaced_TakesNoBackup()
    {
        await _provider.Check(new(s_urn, [], Inputs(s_alpha), []), default);
        await _provider.Create(new(s_urn, Inputs(s_alpha), default, false), default);

        await DeleteAsync(s_alpha);

        Assert.Equal("", Jobs);
    }

    [Fact]
    public async Task Update_RemovesAPool_BacksItUpAsThePreviewSaid()
    {
        await UpdateAsync([s_beta], preview: true);
        Assert.Equal("a backup of cache/alpha is taken before its data is deleted [effect: backup]", Output);
        Assert.Equal("", Jobs);

        await UpdateAsync([s_beta]);
        Assert.Equal("backup cache-alpha-backup", Jobs);

        _cluster.JobFailure = new(SharedErrors.JobFailed.At("Job"));
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync([s_beta]));
    }

    [Fact]
    public async Task Update_RemovesOnlyTheBackups_OrKeepsAllPools_TakesNoBackup()
    {
        await UpdateAsync([]);
        await UpdateAsync([s_alpha with { IsNeeded = false }, s_beta]);

        Assert.Equal("", Jobs);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(params FinalBackup[] backups)
    {
        var inputs = Bags.Declare(new Declaration([]), Bags.Deployment());
        return backups is [] ? inputs : inputs.Add(FinalBackup.InputName, InputValues.Write(backups));
    }

    private void KeepPods(int count)
    {
        foreach (var pod in _cluster.OfKind(Kinds.Pod).Skip(count))
            _cluster.Objects.Remove(FakeKubernetes.KeyOf(pod));
    }

    private void Answer(string? info) => _cluster.Agent =
        info is null ? null : (_, _) => AgentReply.Done with { Server = new(info, "", true, 16) };

    private void AddCronJob(FinalBackup backup)
    {
        var settings = new BackupSettings(
            $"prod/{backup.Name}", BackupTopology.Twemproxy, [new("0", "a", 6379), new("1", "b", 6379)], "redis:8",
            "target:b", new(Last: 1));
        _cluster.Add("CronJob", backup.CronJob)["spec"] = JsonNode.Parse($$"""
            { "jobTemplate": { "spec": { "template": { "spec": { "containers": [{ "env": [
              { "name": "{{BackupLayout.Settings}}", "value": {{JsonSerializer.Serialize(Document.Write(settings))}} }
            ] }] } } } } }
            """);
    }

    private Task UpdateAsync(FinalBackup[] backups, bool preview = false)
    {
        var old = Inputs(s_alpha, s_beta);
        return _provider.Update(new(s_urn, "id", old, Inputs(backups), default, [], preview, old), default);
    }

    private Task DeleteAsync(params FinalBackup[] backups) =>
        _provider.Delete(new(s_urn, "id", Inputs(backups), default, Inputs(backups)), default);
}
