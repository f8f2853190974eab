using System.Text.RegularExpressions;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Warns about a server's image that lacks patches, or is newer than all tested versions.</summary>
internal static partial class ImageVersions
{
    private const string KnownAsOf = "January 2027";

    /// <summary>
    /// The newest known patch of each minor version that still gets fixes, in ascending order. The default image is the
    /// newest version that is tested.
    /// </summary>
    private static readonly Dictionary<string, Version[]> s_newestPatches = new(StringComparer.Ordinal)
    {
        ["redis"] = [new("7.2.17"), new("7.4.12"), new("8.2.13"), new("8.4.10"), new("8.6.10"), TagOf(Images.Redis)],
        ["valkey"] = [new("7.2.17"), new("8.0.14"), new("8.1.13"), new("9.0.9"), TagOf(Images.Valkey)],
        ["zookeeper"] = [new("3.8.8"), TagOf(Images.Zookeeper)],
    };

    /// <summary>Checks an image by its tag. A tag such as 8.8 counts as the newest patch of that version.</summary>
    /// <param name="field">The name of the argument.</param>
    /// <param name="image">The image, from any registry.</param>
    /// <param name="violations">Receives the finding.</param>
    public static void Check(string field, string image, Violations violations)
    {
        if (VersionOf(image) is not { } version)
            return;

        // Never suggest an older minor version, which might not be able to read the data.
        var patches = s_newestPatches[ProductOf(image)];
        var nearest = patches.FirstOrDefault(patch => MinorOf(patch) >= MinorOf(version));
        if (nearest is null)
        {
            violations.Add(
                ArgumentErrors.OutdatedOrUntestedImage, field,
                $"The image \"{image}\" is newer than any that RedisInfra was tested with.",
                $"The newest tested version is {MinorOf(patches[^1])}.",
                "Try the image outside of production first, including a backup and its restore if you use them.");
        }
        else if (version < nearest && version != MinorOf(nearest))
        {
            violations.Add(
                ArgumentErrors.OutdatedOrUntestedImage, field,
                $"The image \"{image}\" lacks patches that were known in {KnownAsOf}.",
                "Patches often fix vulnerabilities.",
                $"Use {nearest} or newer, unless the maker of this image has added the fixes.");
        }
    }

    /// <summary>The version in the tag of an image of a known product; null for other images.</summary>
    public static Version? VersionOf(string image) =>
        s_newestPatches.ContainsKey(ProductOf(image)) ? TagOf(image) : null;

    private static string ProductOf(string image) => ProductAndVersion().Match(image).Groups["product"].Value;

    private static Version TagOf(string image) => new(ProductAndVersion().Match(image).Groups["version"].Value);

    private static Version MinorOf(Version version) => new(version.Major, version.Minor);

    [GeneratedRegex(@"(?:^|/)(?<product>[a-z]+):v?(?<version>[0-9]{1,4}(?:\.[0-9]{1,4}){1,2})(?:[-@][^/]*)?$")]
    private static partial Regex ProductAndVersion();
}
