using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Redis.Diagnostics;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Preflight;

internal static class Refusals
{
    /// <summary>What a preview refuses: in its check, or else in the creation of a new resource.</summary>
    public static async Task<IList<CheckFailure>> PreviewAsync(
        this RedisInfraProvider provider, Urn urn, Bag old, Bag inputs)
    {
        var failures = (await provider.Check(new CheckRequest(urn, old, inputs, []), default)).Failures!;
        try
        {
            if (old.IsEmpty && failures.Count == 0)
                await provider.Create(new CreateRequest(urn, inputs, TimeSpan.Zero, preview: true), default);
            return failures;
        }
        catch (DiagnosticException refused)
        {
            return [.. refused.Diagnostics.Select(finding => new CheckFailure("", finding.ToString()))];
        }
    }
}
