using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Cli.Tests.Security;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Deploy;

public sealed class DriftCheckTests
{
    private const string Manifest = """{ "spec": { "serviceName": "peers", "minReadySeconds": 1 } }""";

    private static readonly DeclaredObject s_applied = new(Kinds.StatefulSet, "cache")
    {
        Applied = new(StateDocument.Parse(Manifest), StateDocument.Parse(Manifest)),
    };

    [Fact]
    public void From_ObjectIsAsApplied_HasNothing()
    {
        var check = Check(s_applied, Manifest);

        Assert.Empty(check.Refusals);
        Assert.Empty(check.Outdated);
        Assert.Empty(check.Effects);
    }

    [Fact]
    public void From_FieldWasEdited_NeedsARefreshAndIsDrift()
    {
        var check = Check(s_applied, Manifest.Replace("1", "2"));

        Assert.Equal("StatefulSet cache", Assert.Single(check.Outdated));
        var effect = Assert.Single(check.Effects);
        Assert.Equal(EffectKind.Drift, effect.Kind);
        Assert.StartsWith("RI4906 StatefulSet cache: ", effect.Text);
    }

    /// <summary>An interrupted update has declared five pods, but the state still has four.</summary>
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void From_SizeIsOnlyInTheDeclaration_NeedsARefreshIfItWasSetByHand(bool isByPulumi, bool needsRefresh)
    {
        var state = StateDocument.Parse("""{ "spec": { "replicas": 4 } }""");
        var declared = s_applied with { Replicas = 5, Applied = new(state, state) };
        var live = StateDocument.Parse("""{ "spec": { "replicas": 5 } }""");
        var found = new ObservedObject(declared.Kind, declared.Name, "u", live)
        {
            Replicas = 5,
            IsScaledByPulumi = isByPulumi,
        };

        var check = DriftCheck.From("cache", new([declared]), new(DateTimeOffset.UnixEpoch) { Objects = [found] });

        Assert.Equal(needsRefresh, check.Outdated.Contains("StatefulSet cache"));
        Assert.Equal(needsRefresh, check.Effects.Any(effect => effect.Text.Contains("spec.replicas")));
    }

    [Fact]
    public void From_ImmutableFieldDiffers_IsRefused() =>
        Assert.Equal("RI4908", Assert.Single(Check(s_applied, Manifest.Replace("peers", "other")).Refusals).Code);

    [Theory]
    [InlineData("Service", true, true)]
    [InlineData("Service", false, false)]
    [InlineData("ServiceMonitor", false, true)]
    public void From_ObjectIsMissing_OnlyNeedsARefreshIfThatHelps(string kind, bool isApplied, bool needsRefresh)
    {
        var declared = new DeclaredObject(kind, "cache") { Applied = isApplied ? s_applied.Applied : null };

        var check = Check(declared, live: null);

        Assert.Equal(needsRefresh, check.Outdated.Count > 0);
        Assert.Empty(check.Effects);
    }

    [Theory]
    [InlineData("the-identity", true)]
    [InlineData("another", false)]
    [InlineData(null, false)]
    public async Task Observe_DeletedService_OnlyCountsInTheRecordedCluster(string? identity, bool needsRefresh)
    {
        using var api = new ApiServer();
        var state = new StateDocument();
        var preflight = state.AddServer("cache", api.Kubeconfig, new DeclaredObject(Kinds.Service, "cache"));
        preflight["outputs"]!["clusterIdentity"] = identity;
        state.Add(
            "kubernetes:core/v1:Service", "service", "cache",
            outputs: """{ "metadata": { "name": "cache", "uid": "u" } }""");

        var check = await DriftCheck.ObserveAsync(state.Deployments, default);

        Assert.Equal(needsRefresh, check.Outdated.Contains("Service cache"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(true, "--diff")]
    [InlineData(false, "--refresh")]
    [InlineData(false, "--refresh=false")]
    [InlineData(false, "--target", "urn")]
    [InlineData(true, "--skip-preview")]
    public void MayAddRefresh_Options_Decide(bool expected, params string[] options) =>
        Assert.Equal(expected, Up(options).MayAddRefresh);

    [Theory]
    [InlineData(false, "--refresh")]
    [InlineData(true, "--target", "urn", "--refresh")]
    [InlineData(true, "--exclude=urn")]
    public void RefuseUncheckedRevert_ServiceLeadsElsewhere_RefusesALimitedUp(bool isRefused, params string[] options)
    {
        var check = Check(
            new DeclaredObject(Kinds.Service, "cache"),
            """{ "spec": { "type": "ExternalName", "externalName": "other" } }""");

        var refusal = Record.Exception(() => Up(options).RefuseUncheckedRevert(check));

        Assert.Equal(isRefused, refusal is DiagnosticException);
    }

    [Fact]
    public void From_RevertLosesNothing_NeedsNoPreflight() =>
        Assert.Empty(Check(s_applied, Manifest.Replace("1", "2")).NeedPreflight);

    private static Update Up(string[] options)
    {
        var guard = new ClusterChooser(new LocalMachine(Terminal.Plain(TextWriter.Null)));
        return new Update("up", options, yes: true, guard, Terminal.Plain(TextWriter.Null));
    }

    private static DriftCheck Check(DeclaredObject declared, string? live)
    {
        var observation = new Observation(DateTimeOffset.UnixEpoch);
        if (live is not null)
        {
            var found = new ObservedObject(declared.Kind, declared.Name, "u", StateDocument.Parse(live));
            observation = observation with { Objects = [found] };
        }

        return DriftCheck.From("cache", new Declaration([declared]), observation);
    }
}
