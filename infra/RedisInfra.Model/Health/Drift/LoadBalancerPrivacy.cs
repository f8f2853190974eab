using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Drift;

/// <summary>Keeps an update of a Service from opening a load balancer that was made private with kubectl.</summary>
public static partial class LoadBalancerPrivacy
{
    /// <summary>The annotation that declares spec.loadBalancerSourceRanges, as CIDRs with commas.</summary>
    public const string SourceRanges = "service.beta.kubernetes.io/load-balancer-source-ranges";

    private const string Annotations = "metadata.annotations.";

    /// <summary>The refusal to update a Service that stays a load balancer; null if the update opens nothing.</summary>
    /// <param name="removed">The paths of the fields that the update removes.</param>
    public static Diagnostic? Check(ObservedObject service, IEnumerable<string> removed)
    {
        var lines = removed.Select(path => DeclarationOf(path, service.Content)).OfType<string>().ToList();
        return lines.Count == 0 ? null : HealthErrors.FieldsAdded.At(
            $"{service}", "The update would remove settings that kubectl has added to keep the load balancer private.",
            cause: "Anybody might then reach the servers.",
            remedy: $"Add `annotations: {{ {string.Join(", ", lines)} }}` to the settings of that Service.");
    }

    /// <summary>Does the same for the provider, which only knows the names of the declared annotations.</summary>
    public static Diagnostic? CheckAnnotations(ObservedObject service, IReadOnlyList<string> declared)
    {
        var kept = declared.Select(name => Annotations + name).ToList();
        if (declared.Contains(SourceRanges))
            kept.Add("spec.loadBalancerSourceRanges");
        return Check(service, AddedFields.RemovedBy(manifest: null, service).Except(kept));
    }

    private static string? DeclarationOf(string path, JsonObject service)
    {
        if (path == "spec.loadBalancerSourceRanges")
            return $"{SourceRanges}: \"{string.Join(',', service["spec"]!["loadBalancerSourceRanges"]!.AsArray())}\"";
        if (!path.StartsWith(Annotations, StringComparison.Ordinal))
            return null;

        var name = path[Annotations.Length..];
        var line = $"{name}: {service["metadata"]!["annotations"]![name]!.ToJsonString()}";
        return LoadBalancer().IsMatch(name) && Restriction().IsMatch(line) ? line : null;
    }

    [GeneratedRegex(@"load-?balancer|lb\b|gke\.io", RegexOptions.IgnoreCase)]
    private static partial Regex LoadBalancer();

    /// <summary>Each cloud has its own annotations, but their names or values have one of these words.</summary>
    [GeneratedRegex(
        "internal|intranet|private|public|ranges|allow|deny|firewall|security-group|acl|subnet|address-pool",
        RegexOptions.IgnoreCase)]
    private static partial Regex Restriction();
}
