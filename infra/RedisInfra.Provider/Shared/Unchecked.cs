using Pulumi;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// A part of an existing deployment that couldn't be looked at. That never counts as fine: its effect is "unknown".
/// </summary>
/// <param name="What">The part, as the subject of a sentence.</param>
/// <param name="Why">The reason.</param>
internal sealed record Unchecked(string What, string Why)
{
    /// <summary>What the user can do.</summary>
    public string Fix { get; init; } =
        "Make sure that the Kubernetes cluster answers, that the pods run, and that you have the rights that "
        + "docs/how-to/production.md lists. Then run the command again";

    /// <summary>One for all these servers, or none without any. If their reasons differ, it has the first.</summary>
    /// <param name="what">What should be checked at each.</param>
    /// <param name="silent">The servers that couldn't be asked.</param>
    public static IEnumerable<Unchecked> Of(string what, IEnumerable<(string Name, string Why)> silent)
    {
        if (silent.ToList() is not [var (name, why), ..] all)
            yield break;
        yield return new Unchecked(
            $"{what} of {Amounts.List(all.Select(one => one.Name))}",
            all.All(one => one.Why == why) ? why : $"for example {name}: {why}");
    }

    /// <summary>The finding at a resource.</summary>
    public Diagnostic At(Urn urn) => new(
        "RI4690", urn.ToString().Split("::")[^1], $"{What} should be checked",
        $"that wasn't possible: {Why.Trim().ReplaceLineEndings(" ").TrimEnd('.')}",
        Fix, Severity.Warning);
}
