using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Harness;

/// <summary>Parts of the inputs of resources.</summary>
internal static class Bags
{
    public static PropertyValue Kubernetes(string @namespace = "prod", string policy = "retain") => Map(
        ("namespace", new PropertyValue(@namespace)), ("claimPolicy", new PropertyValue(policy)),
        ("claimSelector", new PropertyValue("app.kubernetes.io/instance=cache")));

    /// <summary>The input "kubernetes" of a resource of the deployment "cache" that keeps or deletes PVCs.</summary>
    public static PropertyValue Pvcs(string policy) => Map(
        ("namespace", new("prod")), ("deployment", new("cache")), ("claimPolicy", new(policy)),
        ("claimSelector", new("app.kubernetes.io/instance=cache")));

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
