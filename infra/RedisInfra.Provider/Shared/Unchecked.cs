using Pulumi;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// A part of an existing deployment that couldn't be checked. It never counts as healthy: its effect is "unknown".
/// </summary>
/// <param name="What">The part, worded so that it completes "RedisInfra couldn't check ...".</param>
/// <param name="Why">The reason.</param>
internal sealed record Unchecked(string What, FailureReason Why)
{
    public Unchecked(string what, string why) : this(what, new FailureReason(why))
    {
    }

    /// <summary>What the user can do, as complete sentences; null for the usual remedy.</summary>
    public string? Remedy { get; init; }

    /// <summary>One finding for all unreachable servers, with the first reason; none if there are none.</summary>
    /// <param name="what">What should have been checked at each server.</param>
    public static IEnumerable<Unchecked> Create(string what, IEnumerable<(string Name, string Why)> unreachable)
    {
        var servers = unreachable.ToList();
        if (servers.Count == 0)
            return [];

        var first = servers[0];
        var names = Amounts.List(servers.Select(server => server.Name));
        var hasOneReason = servers.All(server => server.Why == first.Why);
        return [new($"{what} of {names}", hasOneReason ? first.Why : $"for example {first.Name}: {first.Why}")];
    }

    /// <summary>The finding at a resource, without the findings of its reason.</summary>
    public Diagnostic At(Urn urn)
    {
        var resourceName = urn.ToString().Split("::")[^1];
        var reason = Why.Text.Trim().ReplaceLineEndings(" ").TrimEnd('.');
        return KubernetesErrors.Unchecked.At(
            resourceName, $"RedisInfra couldn't check {What}: {reason}.", remedy: Remedy);
    }
}
