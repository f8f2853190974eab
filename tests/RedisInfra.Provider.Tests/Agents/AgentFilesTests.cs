using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Agents;
using RedisInfra.Provider.Agents;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Agents;

/// <summary>The agent reaches pods in a ConfigMap, and an update waits until running agents are replaced.</summary>
public sealed class AgentFilesTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:AgentFiles::cache-agent");
    private static readonly ImmutableDictionary<string, PropertyValue> s_inputs = Bags.Of(
        ("name", new("cache-agent")), ("kubernetes", PropertyValues.Map(("namespace", new PropertyValue("prod")))),
        ("pods", new("app.kubernetes.io/instance=cache")));

    private readonly FakeObjects _cluster = new() { Served = { "v1/ConfigMap" } };
    private readonly FakePods _pods = new();
    private readonly RedisInfraProvider _provider;

    public AgentFilesTests() => _provider = new(new FakeEngine(), new ProviderEnvironment(
        new HastyTime(), (_, _) => Task.FromResult<IKubernetesPods>(_pods), CancellationToken.None)
    {
        OpenObjects = (_, _) => Task.FromResult<IKubernetesObjects>(_cluster),
    });

    /// <summary>Kubernetes allows 1,024 KiB, and counts the bytes before base64.</summary>
    [Fact]
    public void Files_Always_FitIntoAConfigMap() =>
        Assert.InRange(AgentProgram.Files.Values.Sum(file => file.Length), 1, 1000 * 1024);

    [Fact]
    public async Task Check_Always_PutsOnlyTheBuildIntoTheState()
    {
        var answer = await _provider.Check(new CheckRequest(s_urn, s_inputs, s_inputs, []), default);

        Assert.Equal(["build"], answer.Inputs!.Keys.Except(s_inputs.Keys));
    }

    /// <summary>As in every resource. The engine would print the value of a property that is named.</summary>
    [Fact]
    public async Task Check_WrongInputWithASecret_NamesNoProperty()
    {
        var labels = PropertyValues.Map(("a", new PropertyValue("hidden").WithSecret(true)), ("b", new(true)));

        var answer = await _provider.Check(new(s_urn, s_inputs, s_inputs.Add("labels", labels), []), default);

        var failure = Assert.Single(answer.Failures!);
        Assert.Equal(("", "labels: RI3103 must be a map of strings"), (failure.Property, failure.Reason));
    }

    [Fact]
    public async Task Diff_ConfigMapChangedByHand_IsAnUpdate()
    {
        await CreateAsync();
        Assert.False(await DiffersAsync());

        _cluster.Standing["ConfigMap prod/cache-agent"]["binaryData"]![PodLayout.AgentProgram] = "";

        Assert.True(await DiffersAsync());
    }

    private Task CreateAsync() => _provider.Create(new CreateRequest(s_urn, s_inputs, TimeSpan.Zero, false), default);

    private async Task<bool> DiffersAsync() =>
        (await _provider.Diff(new DiffRequest(s_urn, "id", s_inputs, s_inputs, [], s_inputs), default)).Changes is true;
}
