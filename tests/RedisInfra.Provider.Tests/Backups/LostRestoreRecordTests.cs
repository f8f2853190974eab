using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>A deleted record neither repeats a finished restore nor finishes an unfinished one.</summary>
public sealed class LostRestoreRecordTests
{
    private const string Secret = "Secret prod/cache-restore";

    private static readonly Urn s_check = new("urn:pulumi:dev::redis::redisinfra:index:DataImportCheck::check");
    private static readonly Urn s_restore = new("urn:pulumi:dev::redis::redisinfra:index:DataImport::restore");

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new()
    {
        JobResult = BackupJson.Line(new RestorePlan("backup one", TimeSpan.FromSeconds(9), 100 << 20) { Id = "one" }),
    };

    private string Jobs =>
        string.Join(", ", _cluster.Jobs.Select(run => $"{run.Command} {run.Job.ReadSettings()!.Restore!.Backup}"));

    private bool IsFinished => RestoreRecord.From(_cluster.Objects[Secret])!.Stage == RestoreStage.Finished;

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Up_RestoreHasFinished_OnlyWritesTheRecord(bool isPartial, bool hasKeys)
    {
        var inputs = Inputs(isPartial);
        if (hasKeys)
            AddKeys();

        await UpdateAsync(s_check, inputs, inputs, preview: true);
        Assert.Empty(_cluster.Objects.Keys.Except(["Pod prod/cache-0"]));
        // The first update is killed after its check.
        await UpdateAsync(s_check, inputs, inputs);
        await UpAsync(inputs, finished: inputs);
        await UpAsync(inputs, finished: inputs);

        Assert.Equal(("", true), (Jobs, IsFinished));
        Assert.All(_engine.Lines, line => Assert.Contains("doesn't run the restore", line.Message));
    }

    [Fact]
    public async Task Up_NamespaceWasLost_RunsAWholeRestoreAgain()
    {
        var inputs = Inputs(isPartial: false);

        await UpAsync(inputs, finished: inputs);

        Assert.Equal(("plan-restore latest, restore one", true), (Jobs, IsFinished));
    }

    [Fact]
    public async Task Up_AJobIsLeft_RunsTheRestore()
    {
        var inputs = Inputs(isPartial: true);
        _cluster.Add("Job", "cache-restore");

        await UpAsync(inputs, finished: inputs);

        Assert.Equal(("plan-restore latest, restore one", true), (Jobs, IsFinished));
    }

    [Fact]
    public async Task Up_OnlyAnotherRestoreHasFinished_StopsBackups_AndTheNextUpRestores()
    {
        var (inputs, other) = (Inputs(isPartial: true), Inputs(isPartial: false));
        AddKeys();

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => UpAsync(inputs, finished: other));
        Assert.StartsWith("RI7033", failure.Message);
        Assert.StartsWith("latest in", _cluster.Objects[Secret].SecretText(RestoreSecret.UnfinishedEntry));
        await UpAsync(inputs, finished: other);

        Assert.Equal(("plan-restore latest, restore one", true), (Jobs, IsFinished));
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(bool isPartial)
    {
        var settings = new BackupSettings(
            "prod/cache", BackupTopology.Standalone, [new("0", "a", 6379)], "redis:8", "target:b/cache", new(Last: 1))
        { Restore = new() { Backup = "latest", Scope = new() { Shards = isPartial ? [0] : [] } } };
        return RestoreTests.Inputs(settings);
    }

    private void AddKeys()
    {
        _cluster.AddPod("cache-0");
        _cluster.Agent = (_, _) => AgentReply.Done with { Server = new("role:master\ndb0:keys=3", "", true, 16) };
    }

    /// <summary>The state has the check with these inputs, and the DataImport of the finished restore.</summary>
    private async Task UpAsync(
        ImmutableDictionary<string, PropertyValue> inputs, ImmutableDictionary<string, PropertyValue> finished)
    {
        await UpdateAsync(s_check, inputs, inputs);
        await UpdateAsync(s_restore, finished, inputs);
    }

    private Task UpdateAsync(
        Urn urn, ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs,
        bool preview = false) =>
        _cluster.Provider(_engine).Update(new(urn, "id", old, inputs, default, [], preview, old), default);
}
