using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Pulumi.Testing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>Answers as the providers would and keeps what they were asked for.</summary>
internal sealed class RecordingMocks : IMocks
{
    public const string GeneratedPassword = "Generated0Generated0Generated012";

    public ConcurrentBag<MockResourceArgs> Requests { get; } = [];

    /// <summary>What each RandomPassword generates, by its name.</summary>
    public Func<string, string> Generate { get; init; } = _ => GeneratedPassword;

    public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
    {
        // Providers belong to the program, not to a component.
        if (args.Type != "pulumi:providers:kubernetes")
            Requests.Add(args);
        var state = args.Inputs;
        state = args.Type switch
        {
            "random:index/randomPassword:RandomPassword" or "redisinfra:index:GeneratedPassword" =>
                state.SetItem("result", Generate(args.Name!)),
            "redisinfra:index:ExistingPassword" => state.SetItem("current", GeneratedPassword).SetItem("earlier", ""),
            "redisinfra:index:Preflight" => state
                .SetItem("requirableKeys", ImmutableArray.Create<object>("kubernetes.io/hostname")),
            "redisinfra:index:BackupCheck" when DeclaredFingerprint(state) is { } fingerprint =>
                state.SetItem("requiredFingerprint", fingerprint),
            "redisinfra:index:Drain" => state.SetItem("safePods", SafePods(state)).SetItem("lastChangeId", "0123abcd"),
            _ => state,
        };
        return Task.FromResult<(string?, object)>((args.Name, state));
    }

    private static string? DeclaredFingerprint(ImmutableDictionary<string, object> inputs) =>
        (string?)JsonSerializer.SerializeToNode(inputs.GetValueOrDefault("spec"))?["keyFingerprint"];

    public static ImmutableArray<object> SafePods(ImmutableDictionary<string, object> inputs)
    {
        var spec = JsonSerializer.SerializeToNode(inputs["spec"]);
        var pods = inputs["kind"] switch
        {
            "cluster" => SpecJson.Read<ClusterSpec>(spec).Pods,
            "twemproxy" => SpecJson.Read<PoolSpec>(spec).Pods,
            "proxies" => [],
            "zookeeper" => SpecJson.Read<EnsembleSpec>(spec).Pods,
            _ => SpecJson.Read<DeclaredSet>(spec).AllPods,
        };
        return [.. pods];
    }

    public Task<object> CallAsync(MockCallArgs args) =>
        throw new InvalidOperationException($"nothing here calls functions, and yet {args.Token} was");

    /// <summary>The input record of the one resource called <paramref name="name"/>.</summary>
    public TSpec SpecOf<TSpec>(string name) =>
        SpecJson.Read<TSpec>(JsonSerializer.SerializeToNode(InputsOf(name)[SpecJson.InputName]));

    /// <summary>The inputs of the one resource called <paramref name="name"/>.</summary>
    public ImmutableDictionary<string, object> InputsOf(string name) =>
        Requests.Single(request => request.Name == name && !IsBlock(request)).Inputs;

    /// <summary>A building block may have the name of its workload.</summary>
    public static bool IsBlock(MockResourceArgs request) =>
        request.Type is RedisStatefulSet.Token or TwemproxyDeployment.Token or NfsVolume.Token;
}
