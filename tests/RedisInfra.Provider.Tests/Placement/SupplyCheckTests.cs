using Pulumi;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using PropertyBag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Placement;

public sealed class SupplyCheckTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");

    private readonly FakeKubernetes _cluster = new();
    private readonly FakeEngine _engine = new();

    public SupplyCheckTests()
    {
        foreach (var name in (string[])["a", "b", "c"])
            _cluster.Add(Kinds.Node, name)["metadata"]!["labels"]![Place.ZoneLabel] = name;
    }

    [Theory]
    [InlineData(null, 3, 0)]
    [InlineData(null, 4, 1)]
    [InlineData(3, 4, 1)]
    [InlineData(4, 4, 0)]
    [InlineData(4, 5, 0)]
    public async Task Warn_NewShapeThatCannotBeSafe_IsAWarningWithoutAnEffect(int? before, int shards, int warnings)
    {
        await WarnAsync(before is { } old ? Declare(old) : PropertyBag.Empty, Declare(shards));

        Assert.Equal(warnings, _engine.Lines.Count(line => line.Message.Contains("RI4986 cache: ")));
        Assert.DoesNotContain(_engine.Lines, line => line.Message.Contains("[effect:"));
    }

    [Fact]
    public async Task Warn_NodesMayNotBeListed_SaysNothing()
    {
        _cluster.Forbidden = [Kinds.Node];

        await WarnAsync(PropertyBag.Empty, Declare(shards: 4));

        Assert.Empty(_engine.Lines);
    }

    private static PropertyBag Declare(int shards)
    {
        var members = new DeclaredGroup(GroupKind.RedisCluster, Workload: null, shards, Copies: 2);
        var declaration = new Declaration([]) { Redundancy = new Redundancy("cache", FaultTolerance.Zone, [members]) };
        return Bags.Declare(new PreflightSpec { Scheduling = new SpreadNeed("pods", 1, "") })
            .SetItem(Declaration.InputName, InputValues.Write(declaration));
    }

    private Task WarnAsync(PropertyBag oldInputs, PropertyBag newInputs)
    {
        var environment = _cluster.Environment();
        return new SupplyCheck(environment, new EngineLog(_engine)).WarnAsync(s_urn, oldInputs, newInputs, default);
    }
}
