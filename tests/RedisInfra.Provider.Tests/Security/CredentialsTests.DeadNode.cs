using System.Collections.Immutable;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Pods;
using RedisInfra.Provider.Security;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Security;

public sealed partial class CredentialsTests
{
    [Fact]
    public async Task Update_NewUserWhileANodeIsDead_ReachesTheOtherPodsAndWarns()
    {
        await CreateAsync("1");
        Run("cache-0");
        LoseNodeOf("cache-1");
        _cluster.Agent = (pod, call) => call is AgentCall.CheckUsers ? AgentReply.Done : Answer(pod, call);

        await UpdateAsync("1", "1", "+get");

        Assert.Equal(["cache-0: #1, 1"], _asked);
        Assert.Matches("^RI5140 .*node-b.*cache-1", Assert.Single(Warnings));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_NewLoginWhileANodeIsDead_IsRefusedBeforeAnythingIsWritten(bool isPreview)
    {
        await CreateAsync("1");
        Run("cache-0");
        LoseNodeOf("cache-1");
        var request = new UpdateRequest(
            s_urn, $"prod/{Secret}", Inputs("1"), Inputs("2"), TimeSpan.Zero, [], isPreview, Inputs("1"));

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => _provider.Update(request, default));

        Assert.StartsWith("RI5141 ", error.Message);
        Assert.Equal("#1, 1", Content());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Update_NodeHasDiedDuringARotation_KeepsBothPasswordsUntilItIsBack(int step)
    {
        await KilledAsync(step);
        LoseNodeOf("cache-1");

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));
        Assert.StartsWith("RI5142 ", error.Message);
        Assert.Equal(s_steps[step], Content());

        _cluster.RecoverNodeOf(_cluster.Pod("cache-1"));
        await UpdateAsync("1", "2");
        Assert.Equal("#2, 2", Content());
    }

    [Theory]
    [InlineData("ca.crt", true)]
    [InlineData("replica", true)]
    [InlineData("ports", true)]
    [InlineData("tls.crt", false)]
    [InlineData("proxy-ca.crt", false)]
    [InlineData("settings", false)]
    public void NeedsAllPods_OneFileChanges_OnlyIfPodsNeedItForEachOther(string file, bool needsAllPods)
    {
        var none = ImmutableSortedDictionary<string, string>.Empty;
        var empty = new CredentialFiles(none, none);
        var old = empty with { Files = empty.Files.Add(file, "old") };

        Assert.Equal(needsAllPods, old.NeedsAllPods(empty with { Files = empty.Files.Add(file, "new") }));
        Assert.False(empty.NeedsAllPods(old));
    }

    private void LoseNodeOf(string pod) => _cluster.LoseNodeOf(AddPod(pod));
}
