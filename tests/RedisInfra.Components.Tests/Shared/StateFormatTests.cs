using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Components.Tests.Harness.SampleState;
using PropertyBag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Components.Tests.Shared;

[Trait("Category", "Default")]
public sealed class StateFormatTests
{
    private const string NextVersion = "99.0.0";

    /// <summary>Each damage gives all its variants for one resource.</summary>
    private static readonly Dictionary<string, Func<ResourceState, IEnumerable<PropertyBag>>> s_damages = new()
    {
        ["unknown input"] = resource => [resource.Inputs.Add("colour", new("red"))],
        ["unknown property"] = resource =>
            from name in RecordsOf(resource).Keys.Append("kubernetes")
            where resource.Inputs.Read<JsonNode>(name) is JsonObject
            select WithProperty(resource.Inputs, name, "colour"),
        ["unknown kind"] = resource => [resource.Inputs.SetItem("kind", new("red"))],
        ["unknown value"] = resource =>
            from property in PropertiesOf(RecordsOf(resource)["spec"])
            where property.Type != typeof(string)
            select WithProperty(resource.Inputs, "spec", property.Name),
        ["higher format"] = resource =>
            [resource.Inputs.SetItem(StateFormat.FormatInput, new(StateFormat.Current + 1))],
        ["no record"] = resource => [resource.Inputs.Remove("spec")],
        ["half a record"] = resource =>
            from name in RecordsOf(resource).Keys
            let json = $"{resource.Inputs.Read<JsonNode>(name)}"
            select resource.Inputs.SetItem(name, new(json[..(json.Length / 2)])),
    };

    public static TheoryData<string> Damages => [.. s_damages.Keys];

    [Theory, MemberData(nameof(Damages))]
    public async Task EveryOperation_OfEveryUnreadableResource_IsRefusedAndNamesTheVersion(string damage)
    {
        var provider = new FakeKubernetes { Requested = request => Assert.Fail($"{request}") }.Provider(new());
        foreach (var resource in await SampleState.Current)
        {
            var (urn, declared, outputs) = resource;
            foreach (var old in s_damages[damage](resource).Select(OfNextVersion))
            {
                var check = await provider.Check(new(urn, old, declared, []), default);
                var reason = Assert.Single(check.Failures!).Reason;
                reason.Says("RI5003 ", $"Use RedisInfra {NextVersion} ");

                Func<Task>[] operations =
                [
                    () => provider.Diff(new(urn, "id", outputs, declared, [], old), default),
                    () => provider.Update(new(urn, "id", outputs, declared, TimeSpan.Zero, [], false, old), default),
                    () => provider.Read(new(urn, "id", outputs, old), default),
                    () => provider.Delete(new(urn, "id", outputs, TimeSpan.Zero, old), default),
                ];
                foreach (var operation in operations)
                    Assert.Equal(reason, (await Assert.ThrowsAsync<DiagnosticException>(operation)).Message);
            }
        }
    }

    [Fact]
    public void Check_UnreadableResourceOfAnOlderVersion_DoesNotAdviseGoingBack()
    {
        var inputs = PropertyBag.Empty.Add(StateFormat.VersionInput, new("0.0.1"));

        var refusal = StateFormat.Check("cache", "redisinfra:index:Removed", inputs);

        Assert.NotNull(refusal);
        Assert.DoesNotContain("To go back to", $"{refusal}");
    }

    [Theory, Topologies]
    public async Task Up_NewerVersionHasWrittenNothingUnknown_UpdatesNothing(string topology)
    {
        var stack = await FakeStack.DeployAsync(topology);
        foreach (var (name, resource) in stack.State.ToList())
        {
            var inputs = OfNextVersion(resource.Inputs).Add("colour", PropertyValue.Null);
            stack.State[name] = new(resource.Urn, inputs, OfNextVersion(resource.Outputs));
        }

        await stack.UpAsync();

        Assert.Empty(stack.Updated);
    }

    [Fact]
    public async Task SampleState_Always_HasEveryTypeOfResource()
    {
        var types = typeof(RedisCluster).Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(CustomResource)) && !type.IsAbstract)
            .Select(type => $"redisinfra:index:{type.Name}");

        Assert.Empty(types.Except((await SampleState.Current).Select(resource => resource.Type)));
    }

    [Fact]
    public async Task Declare_ResourcesOfOurProvider_NameItsVersion()
    {
        HashSet<string?> versions = [];
        ResourceTransformation record = child =>
        {
            if (child.Args is IStoppableArgs or Components.Preflight.Args)
                versions.Add(child.Options.Version);
            return null;
        };

        await ClusterRun.OfAsync(
            () => _ = new RedisCluster("cache", new(), new() { ResourceTransformations = [record] }));

        Assert.Equal(PackageRelease.Version, Assert.Single(versions));
    }

    private static PropertyBag OfNextVersion(PropertyBag bag) =>
        bag.SetItem(StateFormat.VersionInput, new(NextVersion));

    private static PropertyBag WithProperty(PropertyBag inputs, string input, string property)
    {
        Assert.True(inputs[input].TryGetMap(out var map));
        return inputs.SetItem(input, new(map.SetItem(property, new("red"))));
    }
}
