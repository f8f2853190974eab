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

    /// <inheritdoc cref="PackageRelease.Version"/>
    public static string Version => PackageRelease.Version;

    /// <inheritdoc cref="PackageRelease.DownloadUrl"/>
    public static string? DownloadUrl => PackageRelease.DownloadUrl;

    /// <summary>Refuses a program that asks for another provider, or that is newer than the command line.</summary>
    /// <param name="toolVersion">Null if Pulumi runs without the command line.</param>
    public static Diagnostic? Check(PropertyBag configuration, string? toolVersion)
    {
        var needed = configuration.Text(VersionKey)?.TrimStart('v') ?? Version;
        if (toolVersion is not null && NumbersOf(needed) > NumbersOf(toolVersion))
        {
            return ProviderErrors.OtherVersion.At(
                "redisinfra", $"The program uses RedisInfra {needed}, but the tool is version {toolVersion}.",
                cause: "The tool could miss effects of the update.", remedy: $"Update the tool to {needed} or newer.");
        }

        return needed == Version ? null : ProviderErrors.OtherVersion.At(
            "provider redisinfra",
            $"The program uses RedisInfra {needed}, but the provider in {AppContext.BaseDirectory} is version "
                + $"{Version}.");
    }

    /// <summary>
    /// Reports another version as an update of an explicit provider; default providers exist once for each version.
    /// Without an update, the engine would keep the old version's process if a refresh has already started it.
    /// </summary>
    public static DiffResponse Diff(DiffRequest request) =>
        new() { Changes = request.OldOutputs.Text(VersionKey) != request.NewInputs.Text(VersionKey) };

    private static Version NumbersOf(string version) => new(version.Split('-', '+')[0]);
}
