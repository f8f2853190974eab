using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests;

/// <summary>Inputs of a ClusterTopology.</summary>
internal static class Bags
{
    public static ImmutableDictionary<string, PropertyValue> Valid(int shards = 3, int replicas = 1) => Of(
        ("clusterName", new PropertyValue("cache")),
        ("members",
            List([.. Enumerable.Range(0, shards).SelectMany(shard => Enumerable.Range(0, replicas + 1).Select(index =>
            Member($"cache-{shard}-{index}", shard, index, $"cache-{shard}-{index}.cache-nodes.prod.svc", 6379)))])),
        ("password", new PropertyValue("a-long-password").WithSecret(true)),
        ("nodeTimeoutMs", new PropertyValue(15000)),
        ("workloads", List(new PropertyValue("digest-1"))));

    public static PropertyValue Member(string name, int shard, int index, string host, int port) => Map(
        ("name", new PropertyValue(name)), ("shard", new PropertyValue(shard)), ("index", new PropertyValue(index)),
        ("host", new PropertyValue(host)), ("port", new PropertyValue(port)));

    public static PropertyValue Kubernetes(string @namespace = "prod", string policy = "retain") => Map(
        ("namespace", new PropertyValue(@namespace)), ("claimPolicy", new PropertyValue(policy)),
        ("claimSelector", new PropertyValue("app.kubernetes.io/instance=cache")));

    /// <summary>The input "kubernetes" of a resource that belongs to a deployment.</summary>
    public static PropertyValue Deployment(string name = "cache") =>
        Map(("namespace", new PropertyValue("prod")), ("deployment", new PropertyValue(name)));

    public static ImmutableDictionary<string, PropertyValue> Preflight(string name = "cache") => Declare(
        new PreflightSpec
        {
            Subject = $"RedisCluster \"{name}\"",
            Service = name,
            Pods = $"app.kubernetes.io/instance={name}",
        },
        Deployment(name));

    /// <summary>The inputs of a resource with this record; by default in the namespace "prod".</summary>
    public static ImmutableDictionary<string, PropertyValue> Declare<TSpec>(
        TSpec spec, PropertyValue? kubernetes = null) => Of(
        ("spec", InputValues.Write(spec)), ("kubernetes", kubernetes ?? Map(("namespace", new("prod")))));

    /// <summary>The same inputs with another value of one property of the record.</summary>
    public static ImmutableDictionary<string, PropertyValue> WithSpec(
        this ImmutableDictionary<string, PropertyValue> inputs, string property, PropertyValue value)
    {
        Assert.True(inputs["spec"].TryGetMap(out var spec));
        return inputs.SetItem("spec", new(spec.SetItem(property, value)));
    }

    public static PropertyValue List(params PropertyValue[] items) => new([.. items]);

    public static PropertyValue Map(params (string Name, PropertyValue Value)[] entries) => new(Of(entries));

    public static ImmutableDictionary<string, PropertyValue> Of(params (string Name, PropertyValue Value)[] entries) =>
        entries.ToImmutableDictionary(entry => entry.Name, entry => entry.Value);
}
