using System.Text.RegularExpressions;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Warns about images whose version has a known, serious vulnerability.</summary>
internal static partial class Vulnerabilities
{
    /// <summary>
    /// The newest serious vulnerability of each product, as of August 2026. Its fixes include the fixes of all older
    /// vulnerabilities.
    /// </summary>
    private static readonly Dictionary<string, Vulnerability> s_newest = new(StringComparer.Ordinal)
    {
        ["redis"] = new(
            "Redis", "CVE-2026-81934", "clients can run code on the server",
            "7.2.16", "7.4.11", "8.2.9", "8.4.6", "8.6.6", "8.8.2", "8.10.1"),
        ["valkey"] = new(
            "Valkey", "CVE-2026-63639", "clients can run code on the server",
            "7.2.14", "8.0.10", "8.1.9", "9.0.5", "9.1.1"),
        ["zookeeper"] = new(
            "ZooKeeper", "CVE-2026-24281", "a host can pass the check of another one's certificate", "3.8.6", "3.9.5"),
    };

    /// <summary>Checks an image by its tag. A tag such as 8.8 counts as the newest patch of that version.</summary>
    /// <param name="field">The name of the argument.</param>
    /// <param name="image">The image, from any registry.</param>
    /// <param name="violations">Receives the finding.</param>
    public static void Check(string field, string image, Violations violations)
    {
        var match = ProductAndVersion().Match(image);
        if (!s_newest.TryGetValue(match.Groups["product"].Value, out var known))
            return;
        var version = Version.Parse(match.Groups["version"].Value);
        var minor = new Version(version.Major, version.Minor);
        // Never suggest an older minor version, which might not be able to read the data.
        var next = known.Fixes.Select(Version.Parse).FirstOrDefault(fix => fix > minor);
        var newestPatch = new Version(version.Major, version.Minor, int.MaxValue);
        if (next is null || (version == minor ? newestPatch : version) >= next)
            return;
        violations.Add(
            ArgumentErrors.VulnerableImage, field,
            $"The image \"{image}\" has {known.Product} {version}, which has known vulnerabilities.",
            $"With {known.Id}, for example, {known.Harm}.",
            $"Use {next} or newer, unless the maker of this image has added the fixes.");
    }

    /// <summary>The version in the tag of an image of a known product; null for other images.</summary>
    public static Version? VersionOf(string image)
    {
        var parts = ProductAndVersion().Match(image).Groups;
        return s_newest.ContainsKey(parts["product"].Value) ? Version.Parse(parts["version"].Value) : null;
    }

    [GeneratedRegex(@"(?:^|/)(?<product>[a-z]+):v?(?<version>[0-9]{1,4}(?:\.[0-9]{1,4}){1,2})(?:[-@][^/]*)?$")]
    private static partial Regex ProductAndVersion();

    /// <param name="Product">Its name in messages.</param>
    /// <param name="Id">Its CVE.</param>
    /// <param name="Harm">What an attacker can do.</param>
    /// <param name="Fixes">The first fixed patch of each minor version that got a fix, in ascending order.</param>
    private sealed record Vulnerability(string Product, string Id, string Harm, params string[] Fixes);
}
