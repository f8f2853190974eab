using System.Reflection;

namespace RedisInfra.Components;

/// <summary>The release that this package belongs to.</summary>
internal static class PackageRelease
{
    /// <summary>The version, such as "1.0.0-rc.1", without the commit that a release build appends.</summary>
    public static string Version { get; } = typeof(PackageRelease).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion.Split('+')[0];

    /// <summary>The address from which Pulumi downloads the provider; null if this build isn't published.</summary>
    public static string? DownloadUrl { get; } = ReadMetadata("PluginServer");

    /// <summary>The image of twemproxy that is published with this release; null if this build has none.</summary>
    public static string? TwemproxyImage { get; } = ReadMetadata("TwemproxyImage");

    private static string? ReadMetadata(string key) => typeof(PackageRelease).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .SingleOrDefault(metadata => metadata.Key == key)?.Value;
}
