using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;
using PropertyBag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Placement;

/// <summary>Servers with data get a required spread at their creation, and keep it while they can start.</summary>
public sealed class MemberSpreadTests
{
    private const string Keys = "memberKeys";

    private static readonly PropertyBag s_declared = Bags.Declare(new PreflightSpec
    {
        Pods = "app.kubernetes.io/instance=cache",
        Members = new SpreadNeed("members", 3, ""),
        Sizes = ImmutableDictionary<string, int>.Empty.Add("cache", 3),
    });

    private readonly FakeKubernetes _cluster = new();

    public MemberSpreadTests() => Array.ForEach(["a", "b", "c"], node => _cluster.AddNode(node));

    [Fact]
    public async Task Add_ThreeNodes_OnlyGivesANewDeploymentTheRule()
    {
        Assert.Equal([Place.NodeLabel], await KeysAfterAsync(PropertyBag.Empty));
        Assert.Empty(await KeysAfterAsync(s_declared));
    }

    [Theory]
    [InlineData("c", true)]
    [InlineData("b", false)]
    [InlineData(null, false)]
    public async Task Add_ExistingMembers_KeepsTheRuleUnlessOneBreaksItOrIsPending(string? thirdNode, bool isKept)
    {
        AddMember("cache-0", "a");
        AddMember("cache-1", "b");
        AddMember("cache-2", thirdNode);

        var keys = await KeysAfterAsync(s_declared.SetItem(Keys, PropertyValues.Texts([Place.NodeLabel])));

        Assert.Equal(isKept, keys.Length == 1);
    }

    /// <summary>Otherwise, the update after the scale-in would drop the rule, and restart all pods for it.</summary>
    [Theory]
    [InlineData("a b c a b", true)]
    [InlineData("a c a b c", false)]
    [InlineData("a b c a a", true)]
    public async Task Add_FiveMembersBecomeThree_OnlyCountsThoseThatStay(string nodes, bool isKept)
    {
        foreach (var (ordinal, node) in nodes.Split(' ').Index())
            AddMember($"cache-{ordinal}", node);

        var keys = await KeysAfterAsync(s_declared.SetItem(Keys, PropertyValues.Texts([Place.NodeLabel])));

        Assert.Equal(isKept, keys.Length == 1);
    }

    [Fact]
    public async Task Add_ANodeHasLeft_KeepsTheRule()
    {
        _cluster.Objects.Remove(FakeKubernetes.KeyOf(_cluster.AddNode("c")));

        Assert.Single(await KeysAfterAsync(s_declared.SetItem(Keys, PropertyValues.Texts([Place.NodeLabel]))));
    }

    private async Task<string[]> KeysAfterAsync(PropertyBag old) =>
        (await RequirableKeys.AddAsync(_cluster.Environment(), old, s_declared, default)).Read<string[]>(Keys)!;

    private void AddMember(string name, string? node)
    {
        var pod = _cluster.AddPod(name);
        var rule = new { topologyKey = Place.NodeLabel, whenUnsatisfiable = "DoNotSchedule" };
        pod["spec"]!["topologySpreadConstraints"] = new JsonArray(FakeKubernetes.ToJson(rule));
        pod["spec"]!["nodeName"] = node;
        var pending = new { type = "PodScheduled", status = "False", message = "pod topology spread constraints" };
        if (node is null)
            pod["status"]!["conditions"] = new JsonArray(FakeKubernetes.ToJson(pending));
    }
}
