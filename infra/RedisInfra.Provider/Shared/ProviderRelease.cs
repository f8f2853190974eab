using System.Text.RegularExpressions;
using Pulumi.Experimental.Provider;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The release that this provider belongs to. A program must use the package of the same release, because the records
/// that components send to the provider may differ between any two releases.
/// </summary>
internal static class ProviderRelease
{
    /// <summary>The environment variable in which the command line tells the provider its own version.</summary>
    public const string ToolVariable = "REDISINFRA_TOOL_VERSION";

    private const string VersionKey = "version";

    /// <summary>Refuses a program that asks for another provider, or that is newer than the command line.</summary>
    /// <param name="toolVersion">Null if Pulumi runs without the command line.</param>
    public static Diagnostic? Check(PropertyBag configuration, string? toolVersion)
    {
        var needed = configuration.Text(VersionKey)?.TrimStart('v') ?? PackageRelease.Version;
        if (toolVersion is not null && IsNewer(needed, toolVersion))
        {
            return ProviderErrors.OtherVersion.At(
                "redisinfra", $"The program uses RedisInfra {needed}, but the tool is version {toolVersion}.",
                cause: "The tool could miss effects of the update.", remedy: $"Update the tool to {needed} or newer.");
        }

        return needed == PackageRelease.Version ? null : ProviderErrors.OtherVersion.At(
            "provider redisinfra",
            $"The program uses RedisInfra {needed}, but the provider in {AppContext.BaseDirectory} is version "
                + $"{PackageRelease.Version}.");
    }

    /// <summary>
    /// Reports another version as an update of an explicit provider; default providers exist once for each version.
    /// Without an update, the engine would keep the old version's process if a refresh has already started it.
    /// </summary>
    public static DiffResponse Diff(DiffRequest request) =>
        new() { Changes = request.OldOutputs.Text(VersionKey) != request.NewInputs.Text(VersionKey) };

    /// <summary>The order of Semantic Versioning: 1.0.0-rc.2, 1.0.0-rc.10, 1.0.0.</summary>
    internal static bool IsNewer(string version, string other)
    {
        return string.CompareOrdinal(SortKeyOf(version), SortKeyOf(other)) > 0;

        // In a release, the final "." stands where its prereleases have a "-", which sorts first.
        static string SortKeyOf(string text) => Regex.Replace(text, @"\d+", part => part.Value.PadLeft(20, '0')) + ".";
    }
}
