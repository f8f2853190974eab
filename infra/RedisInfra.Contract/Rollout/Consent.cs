using System.Security.Cryptography;
using System.Text;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Rollout;

/// <summary>Decides which risks of a change the user has allowed (docs/reference/changes.md). Pure.</summary>
/// <param name="Allowed">The consent codes, and <see cref="Always"/> for a cache, separated by commas.</param>
/// <param name="Change">The id of the change: see <see cref="Next"/>.</param>
public sealed record Consent(string Allowed, string Change)
{
    /// <summary>The word that stands for the setting <c>cache</c>, and allows every loss.</summary>
    public const string Always = "always";

    /// <summary>The beginning of the codes that decide about existing data folders.</summary>
    internal const string AdoptPrefix = "adopt-";
    internal const string DiscardPrefix = "discard-";

    private const string Prefix = "change-";
    private const int HashLength = 8;

    private static readonly string[] s_prefixes = [Prefix, AdoptPrefix, DiscardPrefix];

    /// <summary>
    /// Computes the id of a change. The id depends on the id of the previous change, so the same change gets another id
    /// when it is made again.
    /// </summary>
    /// <param name="previous">The id of the last change; "" for none.</param>
    /// <param name="declared">Strings that differ when the declaration does.</param>
    public static string Next(string previous, IEnumerable<string> declared) => Hash([previous, .. declared]);

    /// <summary>The words that aren't consent codes.</summary>
    public static IEnumerable<string> Invalid(IEnumerable<string> words) => words.Where(word => !IsCode(word));

    /// <summary>Whether a value of AllowDataLoss adopts or discards data folders.</summary>
    public static bool MayApplyToFolders(string allowed) => Words(allowed).Any(word =>
        word.StartsWith(AdoptPrefix, StringComparison.Ordinal)
        || word.StartsWith(DiscardPrefix, StringComparison.Ordinal));

    /// <summary>Whether the user accepts findings of this kind only for this change, by its code.</summary>
    public bool AllowsOnce(DiagnosticDescriptor kind) => Words(Allowed).Contains(CodeFor(kind.Code));

    /// <summary>Whether the user accepts the loss of keys that findings of this kind report.</summary>
    public bool AllowsLoss(DiagnosticDescriptor kind) => Words(Allowed).Intersect([Always, CodeFor(kind.Code)]).Any();

    /// <summary>The refusal of a risk; null if it is allowed.</summary>
    public Diagnostic? Refusal(Risk risk)
    {
        var finding = risk.Finding;
        var code = CodeFor(finding.Code);
        var words = Words(Allowed);
        return risk.Kind switch
        {
            RiskKind.Outage => finding,
            _ when words.Contains(code) => null,
            RiskKind.Loss when words.Contains(Always) => null,
            RiskKind.Loss => Offer(AgentAdvice.AllowLossOfKeys(risk.Loss ?? "these keys", code)),
            _ => Offer(AgentAdvice.AllowRisk(risk.Loss, code)),
        };

        Diagnostic Offer(string advice) => finding with { Remedy = $"{finding.Remedy} {advice}." };
    }

    private string CodeFor(string findingCode) => Prefix + Hash([Change, findingCode]);

    /// <summary>The words in a value of AllowDataLoss.</summary>
    public static string[] Words(string allowed) =>
        allowed.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    internal static string Hash(string[] parts)
    {
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts)));
        return Convert.ToHexStringLower(digest)[..HashLength];
    }

    private static bool IsCode(string word) => s_prefixes.Any(
        prefix => word.Length == prefix.Length + HashLength && word.StartsWith(prefix, StringComparison.Ordinal));
}
