using Pulumi;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// A part of an existing deployment that couldn't be looked at. That never counts as fine: its effect is "unknown".
/// </summary>
/// <param name="What">The part, as the object of "check".</param>
/// <param name="Why">The reason.</param>
internal sealed record Unchecked(string What, string Why)
{
    /// <summary>What the user can do, as complete sentences; null for the usual remedy.</summary>
    public string? Remedy { get; init; }

    /// <summary>One for all these servers, or none without any. If their reasons differ, it has the first.</summary>
    /// <param name="what">What should be checked at each.</param>
    /// <param name="silent">The servers that couldn't be asked.</param>
    public static IEnumerable<Unchecked> Create(string what, IEnumerable<(string Name, string Why)> silent)
    {
        if (silent.ToList() is not [var (name, why), ..] all)
            yield break;
        yield return new Unchecked(
            $"{what} of {Amounts.List(all.Select(one => one.Name))}",
            all.All(one => one.Why == why) ? why : $"for example {name}: {why}");
    }

    /// <summary>The finding at a resource.</summary>
    public Diagnostic At(Urn urn)
    {
        var resourceName = urn.ToString().Split("::")[^1];
        var reason = Why.Trim().ReplaceLineEndings(" ").TrimEnd('.');
        return KubernetesErrors.Unchecked.At(
            resourceName, $"RedisInfra couldn't check {What}: {reason}.", remedy: Remedy);
    }
}
