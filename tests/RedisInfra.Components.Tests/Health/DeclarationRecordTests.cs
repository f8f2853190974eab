using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Health;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Health;

/// <summary>The record from which commands learn what is declared if they have no stack.</summary>
[Trait("Category", "Default")]
public sealed class DeclarationRecordTests
{
    private const string Key = "ConfigMap prod/cache-declaration";

    [Theory, Topologies]
    public async Task Up_Succeeds_LeavesACompleteRecordWithoutPasswords(string topology)
    {
        const string Password = "a-planted-password";
        var stack = await DeployAsync(topology, $"password: {Password}");

        var record = RecordIn(stack);

        Assert.True(record.IsComplete);
        Assert.Single(record.Entries.Values, entry => entry.Contains("redisinfra:index:Preflight"));
        Assert.All(record.Entries.Values, entry => Assert.DoesNotContain(Password, entry));
        Assert.All(record.Entries.Values, entry => Assert.DoesNotContain("\"kubernetes\":", entry));
    }

    [Fact]
    public async Task Entry_OfAnyResourceOfThisOrAnEarlierVersion_CanBeRead()
    {
        List<ResourceState> resources = [.. await SampleState.Declared, .. await SampleState.ReadCommittedAsync()];

        var entries = (
            from resource in resources
            let record = DeclarationRecord.From([new(resource.Urn, resource.Type, resource.Inputs)], isComplete: true)
            from json in record.Entries.Values
            select Document.Read<RecordedResource>(json).Value!).ToList();

        Assert.Equal(5, entries.DistinctBy(entry => entry.Type).Count());
        Assert.Empty(entries.Where(entry => !entry.IsReadable()).Select(entry => entry.Type).Distinct());
    }

    [Fact]
    public void From_StackWasRenamed_IsTheSame()
    {
        Assert.True(RecordOf("prod").IsSameAs(RecordOf("production")));

        static DeclarationRecord RecordOf(string stack)
        {
            const string Type = "redisinfra:index:Preflight";
            return DeclarationRecord.From([new(new($"urn:pulumi:{stack}::shop::{Type}::cache"), Type, [])], true);
        }
    }

    [Fact]
    public async Task Up_FirstUpdateFails_LeavesAnIncompleteRecord()
    {
        var stack = new FakeStack("standalone");
        stack.Transform = _ => throw new IOException("the StatefulSet is rejected");

        await Assert.ThrowsAnyAsync<Exception>(() => stack.UpAsync());

        Assert.False(RecordIn(stack).IsComplete);
        Assert.Single(RecordIn(stack).Entries.Values, entry => entry.Contains("redisinfra:index:Preflight"));
    }

    [Fact]
    public async Task Up_RestartsPods_MarksTheRecordAsIncompleteFirst()
    {
        var stack = await DeployAsync("standalone");
        List<bool> wasComplete = [];
        stack.Cluster.Requested = request =>
        {
            if (request is { Verb: "delete", Kind: Kinds.Pod })
                wasComplete.Add(RecordIn(stack).IsComplete);
        };

        await stack.UpAsync("pod: { env: [{ name: A, value: b }] }");

        Assert.Equal([false], wasComplete.Distinct());
        Assert.True(RecordIn(stack).IsComplete);
    }

    [Fact]
    public async Task Up_FailsAndIsRolledBack_CompletesTheRecordAgain()
    {
        var stack = await DeployAsync("standalone", Ephemeral);

        await stack.UpFailsAsync(Restart);
        Assert.False(RecordIn(stack).IsComplete);
        await stack.UpAsync();

        Assert.True(RecordIn(stack).IsComplete);
    }

    [Fact]
    public async Task Preview_OfAChange_LeavesTheRecord_AndShowsTheStepThatCompletesIt()
    {
        var stack = await DeployAsync("standalone");

        await stack.PreviewAsync("config: { timeout: '5' }");

        Assert.True(RecordIn(stack).IsComplete);
        Assert.Contains(stack.State["cache-last-check"].Urn, stack.Updated);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Up_RecordIsMissingOrDamaged_WritesItAgain(bool isMissing)
    {
        var stack = await DeployAsync("cluster");
        var before = RecordIn(stack);
        if (isMissing)
            stack.Cluster.Objects.Remove(Key);
        else
            stack.Cluster.Objects[Key]["binaryData"] = new JsonObject { ["other"] = "ZGFtYWdlZA==" };

        await stack.UpAsync();

        Assert.True(before.IsSameAs(RecordIn(stack)));
    }

    [Fact]
    public async Task Up_RecordCannotBeWritten_MakesItsChangesAndFailsAtTheEnd()
    {
        var stack = await DeployAsync("standalone");
        var before = stack.Cluster.Find(Kinds.Pod, "cache-0", "prod")!.Uid();
        stack.Cluster.Objects[Key]["metadata"]!["labels"] = new JsonObject();

        var failure = await Assert.ThrowsAnyAsync<Exception>(
            () => stack.UpAsync("pod: { env: [{ name: A, value: b }] }"));

        failure.Message.Says("RI4613 ConfigMap prod/cache-declaration");
        Assert.NotEqual(before, stack.Cluster.Find(Kinds.Pod, "cache-0", "prod")!.Uid());
    }

    [Fact]
    public async Task Up_OnlyTheLastCheckIsTargeted_DoesNotCompleteTheRecord()
    {
        var stack = await DeployAsync("standalone", Ephemeral);
        await stack.UpFailsAsync(Restart);
        stack.Target = "HealthCheck";

        await stack.UpAsync();

        Assert.False(RecordIn(stack).IsComplete);
    }

    private static DeclarationRecord RecordIn(FakeStack stack) => DeclarationRecord.From(stack.Cluster.Objects[Key]);
}
