using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Says how a successor changes what is fixed for a deployment.</summary>
public static class SuccessorAdvice
{
    /// <summary>A sentence without its final period.</summary>
    /// <param name="name">The name of the existing deployment.</param>
    /// <param name="change">What is different about the successor, as a noun phrase.</param>
    /// <param name="oldNamespace">The deployment's namespace if the successor has another; otherwise null.</param>
    public static string For(string name, string change, string? oldNamespace = null)
    {
        var alias = oldNamespace is null ? name : $"{oldNamespace}/{name}";
        var elsewhere = oldNamespace is null ? "" : $", namespace: {oldNamespace}, allowClientChanges: true";
        return $"A successor takes over the keys and the clients with a short pause: copy the declaration under a new "
            + $"name, with {change}, `serviceAliases: [ {alias} ]` beside any aliases that it has, and "
            + $"`takeover: {{ deployment: {name}{elsewhere}, rehearse: true }}`, set `keepServices: true` on {name}, "
            + "give a Sentinel set its old masterName, and follow "
            + Docs.Link("docs/how-to/take-over.md#change-the-topology");
    }
}
