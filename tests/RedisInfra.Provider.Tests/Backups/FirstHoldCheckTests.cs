using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Tests.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Backups;

/// <summary>An update doesn't leave a check for held backups without a result.</summary>
public sealed class FirstHoldCheckTests
{
    private const string Check = "cache-backup-hold";

    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:HealthCheck::cache-last-check");

    private static readonly ImmutableDictionary<string, PropertyValue> s_inputs = Bags.Declare(
        new Declaration([new(Kinds.CronJob, "cache-backup"), new(Kinds.CronJob, Check)]), Bags.Deployment());

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly RedisInfraProvider _provider;
    private readonly JsonObject _check;

    public FirstHoldCheckTests()
    {
        _provider = _cluster.Provider(_engine);
        AddCronJob("cache-backup");
        _check = AddCronJob(Check);
    }

    private string Output => string.Join('\n', _engine.Lines.Select(line => line.Message));

    [Fact]
    public async Task Update_TheCheckHasNoResult_RunsItForItsCronJob_ButNotInAPreview()
    {
        Assert.True(await HasChangesAsync());
        await UpdateAsync(preview: true);
        Assert.Empty(_cluster.Jobs);

        await UpdateAsync();

        var (job, command) = Assert.Single(_cluster.Jobs);
        Assert.Equal((Check, Check, "check-holds"), (job.Name, job.Owner, command));
        Assert.Equal("", Output);
    }

    [Fact]
    public async Task Update_TheCheckHasAResult_RunsNothing()
    {
        _check["status"] = new JsonObject { ["lastSuccessfulTime"] = "2027-01-01T00:00:00Z" };
        _cluster.RecordGroups("cache");

        Assert.False(await HasChangesAsync());
        await UpdateAsync();

        Assert.Empty(_cluster.Jobs);
    }

    [Fact]
    public async Task Update_TheCheckFails_OnlyWarns()
    {
        var jobFailed = SharedErrors.JobFailed.At("Job");
        _cluster.JobFailure = new(SharedErrors.KeysDropped.At("folder"));
        await UpdateAsync();
        Assert.Matches("^RI7040 [^\n]*$", Output);

        _cluster.JobFailure = new(SharedErrors.HoldCheckFailed.At("folder"));
        await UpdateAsync();
        Assert.Contains("couldn't check whether a backup is held (CronJob cache-backup-hold): see RI7041", Output);

        _cluster.JobFailure = new UnreachableException(jobFailed);
        await UpdateAsync();
        Assert.Contains($"(CronJob cache-backup-hold): see {jobFailed.Code}", Output);
    }

    private JsonObject AddCronJob(string name)
    {
        var cronJob = _cluster.Add("CronJob", name);
        cronJob["metadata"]!["uid"] = name;
        cronJob["spec"] = JsonNode.Parse("""
            { "jobTemplate": { "spec": { "template": { "spec": { "containers": [{ "name": "agent" }] } } } } }
            """);
        return cronJob;
    }

    private async Task<bool?> HasChangesAsync() =>
        (await _provider.Diff(new(s_urn, "id", s_inputs, s_inputs, [], s_inputs), default)).Changes;

    private Task UpdateAsync(bool preview = false) =>
        _provider.Update(new(s_urn, "id", s_inputs, s_inputs, default, [], preview, s_inputs), default);
}
