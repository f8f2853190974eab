using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>Objects that somebody has changed, and what up does about them.</summary>
public sealed class OutsideChangeTests
{
    private const string Scaled = "RI4903 AtRisk Revert StatefulSet cache";
    private const string SurplusServer = "RI4921 Failing RevertWithConsent cache-1";
    private const string Encrypted = """{ "4dabf18193072939515e22adb298388d": "x", "ciphertext": "y" }""";

    private readonly TestDeployment _cache = new();

    [Fact]
    public void Evaluate_PvcIsBeingDeleted_IsAtRiskAndFailsTheUpdate()
    {
        _cache.ChangePod(0, pod => pod with { VolumeFaults = [new(VolumeFaultKind.PvcTerminating, "data", "pv-1")] });

        _cache.AssertFindings("RI4911 AtRisk Fail");
        Assert.Contains("cache-0: The pod runs, but PVC data is being deleted", $"{_cache.Evaluate().Findings[0]}");
    }

    [Fact]
    public void Evaluate_SecondPodWaitsForTheFolderOfTheFirst_IsRevertedWithoutConsent()
    {
        _cache.ScaleByHand(2);
        _cache.AddPod(_cache.Pod(1) with { IsReady = false, Agent = TestDeployment.Reply(new HealthReport()) });

        _cache.AssertFindings(Scaled, "RI4903 AtRisk Revert cache-1");
        Assert.Empty(_cache.Evaluate().Refusals(_cache.Declared, ""));
    }

    /// <summary>With ephemeral storage, nothing keeps the second server from starting.</summary>
    [Theory]
    [InlineData(20)]
    [InlineData(0)]
    public void Evaluate_SecondMasterGetsClients_NeedsConsent(int keys)
    {
        _cache.ScaleByHand(2);
        _cache.AddPod(_cache.Pod(1) with { Agent = TestDeployment.Master(keys) });

        _cache.AssertFindings(Scaled, SurplusServer);
    }

    [Fact]
    public void Evaluate_SecondServerDoesNotAnswer_NeedsConsent()
    {
        _cache.ScaleByHand(2);
        _cache.AddPod(_cache.Pod(1) with { AgentFailure = new("no answer") });

        _cache.AssertFindings(Scaled, SurplusServer);
    }

    [Theory]
    [InlineData(true, "RI4921 AtRisk RevertWithConsent cache-1")]
    [InlineData(false, "RI4903 AtRisk Revert cache-1")]
    public void Evaluate_SecondServerDoesNotRun_NeedsConsentIfItHasHadClients(bool wasReady, string finding)
    {
        _cache.ScaleByHand(2);
        _cache.AddPod(_cache.Pod(1) with { IsRunning = false, IsReady = false, WasReady = wasReady });

        _cache.AssertFindings(Scaled, finding);
    }

    [Fact]
    public void Evaluate_DeploymentIsScaled_EitherServerNeedsConsent()
    {
        var cache = new TestDeployment(kind: Kinds.Deployment);
        cache.ScaleByHand(2, Kinds.Deployment);
        cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Master(20) });
        cache.AddPod(cache.Pod(1) with { Agent = TestDeployment.Master(0) });

        cache.AssertFindings(
            "RI4903 AtRisk Revert Deployment cache", "RI4921 Failing RevertWithConsent cache-0", SurplusServer);
    }

    [Fact]
    public void Refusals_CodeOfTheRefusal_OnlyAllowsTheLossOfThatPod()
    {
        _cache.ScaleByHand(2);
        _cache.AddPod(_cache.Pod(1) with { Agent = TestDeployment.Master(20) });
        var refusal = Assert.Single(_cache.Evaluate().Refusals(_cache.Declared, ""));
        var code = Regex.Match($"{refusal}", "change-[0-9a-f]{8}").Value;

        Assert.Empty(_cache.Evaluate().Refusals(_cache.Declared, code));
        Assert.Empty(_cache.Evaluate().Refusals(new TestDeployment(replicas: 2).Declared, ""));
        _cache.ChangePod(1, pod => pod with { Uid = "another" });
        Assert.Single(_cache.Evaluate().Refusals(_cache.Declared, code));
    }

    [Fact]
    public void Evaluate_ScaledToZero_IsFailingAndReverted()
    {
        _cache.ScaleByHand(0);
        _cache.Seen = _cache.Seen with { Pods = [] };

        _cache.AssertFindings(Scaled, "RI4933 Failing Warn cache-0");
    }

    [Theory]
    [InlineData(0, 0, "RI4933 Failing Warn Deployment proxy")]
    [InlineData(2, 1, "RI4933 AtRisk Warn Deployment proxy")]
    [InlineData(2, 2, "")]
    public void Evaluate_AutoscaledDeployment_NeedsItsOwnSizeAndAtLeastOnePod(int size, int pods, string finding)
    {
        var labels = TestDeployment.Labels("proxy");
        _cache.Declare(new DeclaredObject(Kinds.Deployment, "proxy") { Selector = labels });
        _cache.ScaleByHand(size, Kinds.Deployment);
        var proxy = new ObservedPod("", "uid", labels) { Workload = "proxy", IsReady = true };
        for (var index = 0; index < pods; index++)
            _cache.AddPod(proxy with { Name = $"proxy-{index}" });

        _cache.AssertFindings(finding);
    }

    [Theory]
    [InlineData("whenScaled", "Retain", "")]
    [InlineData("whenScaled", "Delete", "RI4906 AtRisk Warn StatefulSet cache")]
    [InlineData("whenDeleted", "Delete", "RI4906 AtRisk Warn StatefulSet cache")]
    public void Evaluate_RetentionPolicyWasAdded_IsAtRiskIfItDeletesPvcs(string field, string value, string finding)
    {
        var content = Parse(
            $$"""{ "spec": { "persistentVolumeClaimRetentionPolicy": { "{{field}}": "{{value}}" } } }""");
        _cache.Change(Kinds.StatefulSet, found => found with { Content = content });

        _cache.AssertFindings(finding);
    }

    [Fact]
    public void Evaluate_PodsHaveNoStatefulSet_IsAtRiskAndReverted()
    {
        _cache.Delete(Kinds.StatefulSet);
        _cache.ChangePod(0, pod => pod with { Workload = null });

        _cache.AssertFindings("RI4901 AtRisk Revert StatefulSet cache");
    }

    /// <summary>Pulumi deletes the StatefulSet of a drained shard after the HealthCheck.</summary>
    [Fact]
    public void Evaluate_UpdateIsScalingIn_OnlyWarns()
    {
        var leaving = new ObservedObject(Kinds.StatefulSet, "old", "uid", []) { IsAppliedByPulumi = true };
        _cache.Seen = _cache.Seen with { Objects = _cache.Seen.Objects.Add(leaving) };
        _cache.AddPod(_cache.Pod(1));
        _cache.AddPod(_cache.Pod(2) with { Name = "old-0", Workload = "old" });

        _cache.AssertFindings("RI4909 AtRisk Warn cache-1, old-0");
    }

    [Fact]
    public void EvaluateBeforeUpdate_ScaleInIsRolledBack_DoesNotCallThePodUndeclared()
    {
        var last = _cache.Declared;
        var target = new TestDeployment(replicas: 2).Declared;
        _cache.AddPod(_cache.Pod(1));

        Assert.Empty(DeploymentHealth.EvaluateBeforeUpdate(last, target, _cache.Seen).Findings);
        Assert.NotEmpty(DeploymentHealth.EvaluateBeforeUpdate(last, last, _cache.Seen).Findings);
    }

    /// <summary>The preflight records the new size before the StatefulSet gets it.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    public void EvaluateBeforeUpdate_SizeThatWasNeverAppliedIsRolledBack_FindsNothing(int abandoned)
    {
        var last = new TestDeployment(abandoned).Declared;
        var running = new TestDeployment(replicas: 3);

        Assert.Empty(DeploymentHealth.EvaluateBeforeUpdate(last, running.Declared, running.Seen).Findings);
        Assert.NotEmpty(DeploymentHealth.EvaluateBeforeUpdate(last, last, running.Seen).Findings);
    }

    [Theory]
    [InlineData("aaaa-aaaa-aaaa-aaaa", false)]
    [InlineData("bbbb-bbbb-bbbb-bbbb", true)]
    [InlineData(null, true)]
    public void Evaluate_KeyOfTheBackupsHasChangedOrIsEmpty_IsAtRisk(string? found, bool isAtRisk)
    {
        _cache.Seen = _cache.Seen with { BackupKeys = [new("backup-key", found, "aaaa-aaaa-aaaa-aaaa")] };

        _cache.AssertFindings(isAtRisk ? ["RI7050 AtRisk Fail"] : []);
    }

    [Fact]
    public void Evaluate_BackupsAreSuspended_IsOneFindingThatIsReverted()
    {
        _cache.Declare(new DeclaredObject(Kinds.CronJob, "cache-backup"));
        _cache.Change(Kinds.CronJob, found => found with { IsSuspended = true });
        var created = TestDeployment.Now.AddDays(-9);
        _cache.Seen = _cache.Seen with { Backups = [new("cache-backup", created, TimeSpan.FromDays(2), null, null)] };

        _cache.AssertFindings("RI4905 AtRisk Revert CronJob cache-backup");
    }

    [Theory]
    [InlineData("cache")]
    [InlineData("shop-metrics")]
    public void Evaluate_HelmPointsTheServiceAtTheOldServer_NeedsConsent(string name)
    {
        var cache = new TestDeployment(name: name);
        cache.AddPod(new ObservedPod("old-0", "uid-old", TestDeployment.Labels("old")));
        cache.PointServiceAt("old");

        cache.AssertFindings(
            $"RI4904 Failing Revert Service {name}", $"RI4923 Failing RevertWithConsent Service {name}");
    }

    [Fact]
    public void EvaluateBeforeUpdate_KeptServiceIsDeclaredAgain_OnlyNeedsConsentIfItLeadsToTheSuccessor()
    {
        var target = _cache.Declared;
        var last = new Declaration([.. target.Workloads]);
        Assert.Empty(DeploymentHealth.EvaluateBeforeUpdate(last, target, _cache.Seen).Findings);

        _cache.AddPod(new ObservedPod("successor-0", "uid-successor", TestDeployment.Labels("successor")));
        _cache.PointServiceAt("successor");
        var refusals = DeploymentHealth.EvaluateBeforeUpdate(last, target, _cache.Seen).Refusals(target, "");
        Assert.Contains("RI4923", $"{Assert.Single(refusals)}");

        _cache.Delete(Kinds.Service);
        Assert.Empty(DeploymentHealth.EvaluateBeforeUpdate(last, target, _cache.Seen).Findings);
    }

    [Fact]
    public void Evaluate_AliasLeadsToNothingOrToTheOldServer_IsFailing()
    {
        _cache.Declare(new DeclaredObject(Kinds.Service, "alias") { IsAlias = true });
        _cache.AssertFindings("RI4904 Failing Revert Service alias");

        _cache.AddPod(new ObservedPod("old-0", "uid-old", TestDeployment.Labels("old")));
        _cache.PointServiceAt("old");
        _cache.AssertFindings("RI4923 Failing Revert Service alias");
    }

    [Fact]
    public void Evaluate_ServiceHasBecomeAnExternalName_NeedsConsent()
    {
        var content = Parse("""{ "spec": { "type": "ExternalName", "externalName": "old.example" } }""");
        _cache.Change(Kinds.Service, found => found with { Content = content });

        _cache.AssertFindings("RI4923 Failing RevertWithConsent Service cache");
    }

    [Theory]
    [InlineData(null, "Ok")]
    [InlineData("kubectl-edit", "Unknown")]
    public void Evaluate_EncryptedSecretWasWritten_IsUnknownIfOthersOwnItsData(string? manager, string level)
    {
        var applied = new AppliedObject(
            Parse($$"""{ "stringData": {{Encrypted}} }"""),
            Parse($$"""{ "metadata": { "resourceVersion": "1" }, "data": {{Encrypted}} }"""));
        _cache.Declare(new DeclaredObject(Kinds.Secret, "auth") { Applied = applied });
        var live = Parse("""{ "metadata": { "resourceVersion": "2" }, "data": { "password": "YQ==" } }""");
        _cache.Change(Kinds.Secret, found => found with { Content = live, ChangedBy = manager });

        _cache.AssertFindings($"RI4907 {level} Revert Secret auth");
    }

    [Theory]
    // A webhook has changed a value, and has inserted an item.
    [InlineData("[{'name':'a','v':1}]", "[{'name':'b'},{'name':'a','v':2}]", "[{'name':'b'},{'name':'a','v':2}]", "")]
    [InlineData("[{'name':'a','v':1}]", "[{'name':'a','v':2}]", "[{'name':'a','v':1}]", "spec[a].v")]
    // The order only counts in lists without names.
    [InlineData("[{'name':'a'},{'name':'b'}]", "[{'name':'a'},{'name':'b'}]", "[{'name':'b'},{'name':'a'}]", "")]
    [InlineData("[1,2]", "[1,2]", "[2,1]", "spec[0] spec[1]")]
    // An added field only counts in a selector.
    [InlineData("{'a':1}", "{'a':1}", "{'a':1,'b':2}", "")]
    [InlineData("{'podSelector':{}}", "{'podSelector':{}}", "{'podSelector':{'matchLabels':{}}}", "spec.podSelector")]
    [InlineData(Encrypted, Encrypted, "{'a':1}", "")]
    [InlineData(Encrypted, Encrypted, "null", "spec")]
    public void FieldChanges_Always_ComparesDeclaredFieldsWithTheOutputs(
        string inputs, string outputs, string live, string paths)
    {
        var changes = new FieldChanges(new AppliedObject(WithSpec(inputs), WithSpec(outputs)), WithSpec(live));

        Assert.Equal(paths, string.Join(' ', changes.Paths));

        static JsonObject WithSpec(string spec) => Parse($$"""{ "spec": {{spec.Replace('\'', '"')}} }""");
    }

    private static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();
}
