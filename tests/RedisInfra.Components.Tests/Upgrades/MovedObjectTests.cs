using System.Text.Json;
using Pulumi;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Twemproxy;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Upgrades;

/// <summary>An object whose resource had another type or parent in the version that has written the state.</summary>
public sealed class MovedObjectTests
{
    [Theory]
    [InlineData("Secret cache-auth", "Secret::NAME-auth")]
    [InlineData("Service cache", "Block$Service::NAME-service")]
    [InlineData("Credentials NAME-access", "Block$Credentials::NAME-access")]
    public async Task Up_ObjectHadAnotherResource_IsRefusedBeforeAnyChange_AgainAndAgain(string name, string path)
    {
        var stack = await FakeStack.DeployAsync("standalone");
        var preflight = stack.State["cache-preflight"];
        var owners = preflight.Inputs.Require<Dictionary<string, Owner>>(Owner.InputName);
        Assert.NotEqual(path, owners[name].Path);
        owners[name] = new(path, HasAlias: true);
        stack.State["cache-preflight"] =
            preflight with { Inputs = preflight.Inputs.SetItem(Owner.InputName, InputValues.Write(owners)) };

        await RefusesWithoutChangeAsync(stack, name);
    }

    [Theory, Topologies]
    [Trait("Category", "Default")]
    public async Task Up_StateIsOlderThanTheFirstBaseline_IsRefused_ButItCanBeDestroyed(string topology)
    {
        var stack = await FakeStack.DeployAsync(topology);
        foreach (var (name, old) in stack.State.Where(entry => entry.Value.Inputs.ContainsKey("__format")).ToList())
            stack.State[name] = old with { Inputs = old.Inputs.SetItem(StateFormat.VersionInput, new("0.1.0")) };

        await RefusesWithoutChangeAsync(stack, "RI5004 cache: RedisInfra 0.1.0 has deployed it");

        await stack.DestroyAsync();
        Assert.Empty(stack.Cluster.OfKind("Pod"));
    }

    [Fact]
    public async Task Up_StateHasNoOwners_RecordsThemWithoutAnUpdate()
    {
        var stack = await FakeStack.DeployAsync("standalone");
        var preflight = stack.State["cache-preflight"];
        stack.State["cache-preflight"] = preflight with { Inputs = preflight.Inputs.Remove(Owner.InputName) };

        await stack.UpAsync();

        Assert.Empty(stack.Updated);
        Assert.Contains(Owner.InputName, stack.State["cache-preflight"].Inputs.Keys);
    }

    [Fact]
    public void Check_UnreadableResourceFromBeforeTheFirstBaseline_NamesTheChangelog()
    {
        var inputs = ProviderMocks.ToBag(new Dictionary<string, string> { [StateFormat.VersionInput] = "0.1.0" });

        Assert.Contains("CHANGELOG.md", $"{StateFormat.Check("cache", "redisinfra:index:Removed", inputs)}");
    }

    [Fact]
    public async Task Owners_OfNestedChildren_HaveAllParentsBelowTheComponent_WhateverItsOwnName()
    {
        var owners = await OwnersAsync("cache", new());

        Assert.Equal(
            new Owner("RedisStatefulSet$NfsVolume$PersistentVolumeClaim::NAME-alpha-nfs-pvc"),
            owners["PersistentVolumeClaim cache-alpha-data"]);
        Assert.Equal(owners, await OwnersAsync("renamed", new() { Aliases = { new Alias { Name = "cache" } } }));
    }

    [Fact]
    public async Task Check_AParentWithinTheComponentHasAnAlias_ItsChildrenMayMove()
    {
        var before = (await OwnersAsync("cache", new())).ToDictionary(owner => owner.Key, _ => new Owner("former"));

        var after = await OwnersAsync("cache", new() { ResourceTransformations = { AliasBlock } });

        var ofBlock = after.Where(owner => owner.Value.Path.StartsWith("RedisStatefulSet$")).ToDictionary();
        Assert.NotEmpty(ofBlock);
        Assert.Null(OwnerRules.Check("cache", before, ofBlock));
        Assert.NotNull(OwnerRules.Check("cache", before, after));

        static ResourceTransformationResult? AliasBlock(ResourceTransformationArgs child)
        {
            if (child.Resource is RedisStatefulSet)
                child.Options.Aliases.Add(new Alias { NoParent = true });
            return new(child.Args, child.Options);
        }
    }

    private static async Task RefusesWithoutChangeAsync(FakeStack stack, string says)
    {
        var state = stack.State.ToList();
        stack.Cluster.Requests.Clear();

        await stack.RefusesAsync(FakeStack.Restart, "RI5004", says, "CHANGELOG.md");
        await stack.RefusesAsync("", "RI5004");

        Assert.Equal(state, stack.State.ToList());
        Assert.All(stack.Cluster.Requests, request => Assert.Contains(request.Verb, new[] { "get", "list" }));
    }

    private static async Task<Dictionary<string, Owner>> OwnersAsync(string name, ComponentResourceOptions options)
    {
        var args = Variants.Scenario();
        args.Name = "cache";
        var run = await ClusterRun.OfAsync(() => _ = new TwemproxyPool(name, args, options));
        var owners = run.Mocks.InputsOf($"{name}-preflight")[Owner.InputName];
        return SpecJson.Read<Dictionary<string, Owner>>(JsonSerializer.SerializeToNode(owners));
    }
}
