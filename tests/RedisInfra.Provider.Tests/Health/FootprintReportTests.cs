using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Health;

public sealed class FootprintReportTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:HealthCheck::cache-last-check");

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();

    [Fact]
    public async Task Check_NewDeploymentInUnknownNamespace_ReportsTheTotals()
    {
        await CheckAsync(Bags.Of(), Inputs("a").SetItem("kubernetes", PropertyValue.Computed));

        Assert.Equal("Cost and capacity: 1 pod, 1 PVC, 1.0 KiB in PVCs.", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Check_NoChange_ReportsNothing()
    {
        await CheckAsync(Inputs("a"), Inputs("a"));

        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Check_KeptPvcIsDeletedByHand_ForgetsItWithoutAnUpdate()
    {
        var scaledIn = await CheckAsync(Inputs("a", "b", "c"), Inputs("a"));
        _cluster.Add("PersistentVolumeClaim", "c");

        var later = await CheckAsync(scaledIn, Inputs("a"));

        Assert.Equal(["b", "c"], KeptIn(scaledIn));
        Assert.Equal(["c"], KeptIn(later));
        Assert.Contains("3 -> 1 pods, 3 PVCs", Assert.Single(_engine.Lines).Message);
        var diff = new HealthCheckResource(null!, null!, null!).Diff(new(s_urn, "id", scaledIn, later, [], scaledIn));
        Assert.False(diff.Changes);
    }

    [Fact]
    public async Task Check_PvcsCantBeListed_KeepsTheRecord()
    {
        var scaledIn = await CheckAsync(Inputs("a", "b"), Inputs("a"));
        _cluster.Forbidden = ["PersistentVolumeClaim"];

        Assert.Equal(["b"], KeptIn(await CheckAsync(scaledIn, Inputs("a"))));
    }

    private static IEnumerable<string> KeptIn(ImmutableDictionary<string, PropertyValue> inputs) =>
        inputs.Require<KeptPvc[]>(KeptPvc.InputName).Select(pvc => pvc.Name);

    private static ImmutableDictionary<string, PropertyValue> Inputs(params string[] pvcNames)
    {
        var pvcs = new PvcGroup("data", [.. pvcNames], IsRetained: true) { Bytes = 1024 };
        var footprint = new Footprint(pvcs.Totals with { Pods = pvcNames.Length }) { DataPvcs = [pvcs] };
        var inputs = Bags.Declare(new Declaration([]), Bags.Deployment());
        return inputs.Add(Footprint.InputName, InputValues.Write(footprint));
    }

    private async Task<ImmutableDictionary<string, PropertyValue>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> declared)
    {
        var provider = _cluster.ProviderAfterPreflight(_engine, declared);
        var response = await provider.Check(new CheckRequest(s_urn, old, declared, []), default);
        Assert.Empty(response.Failures ?? []);
        return response.Inputs!.ToImmutableDictionary();
    }
}
