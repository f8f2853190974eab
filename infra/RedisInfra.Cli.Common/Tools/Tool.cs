namespace RedisInfra.Cli.Common.Tools;

/// <summary>Third-party programs that RedisInfra runs, and where to get them.</summary>
/// <param name="Name">Its name in messages, and in the name of its folder.</param>
/// <param name="Version">The version that is installed if the PATH has none that fits.</param>
internal sealed record Tool(string Name, Version Version)
{
    /// <summary>The names of its executables.</summary>
    public required IReadOnlyList<string> Programs { get; init; }

    /// <summary>A further executable that must be in the same folder, and is never started by RedisInfra.</summary>
    public string? Companion { get; init; }

    /// <summary>The packages of conda-forge that contain them; empty if it has none.</summary>
    public required IReadOnlyList<string> Packages { get; init; }

    /// <summary>The downloads of its makers; null if they publish no programs with checksums.</summary>
    public Release? Release { get; init; }

    /// <summary>Installs the programs from the system's packages in FOLDER/bin; null if these aren't used.</summary>
    public Func<string, CancellationToken, Task>? FromSystem { get; init; }

    /// <summary>The oldest version on the PATH that fits; <see cref="Version"/> unless set.</summary>
    public Version Oldest { get; init; } = Version;

    /// <summary>The argument that makes a program print its version.</summary>
    public string VersionArgument { get; init; } = "version";

    /// <summary>
    /// The environment variables for the version query, as NAME=VALUE. The function gets a temporary folder that is
    /// deleted afterwards.
    /// </summary>
    public Func<string, string[]> VersionVariables { get; init; } = _ => [];

    /// <summary>Whether later minor and major versions fit too.</summary>
    public bool AcceptsNewer { get; init; } = true;

    /// <summary>The versions that fit, in words.</summary>
    public string Needed => AcceptsNewer ? $"{Oldest.ToString(2)} or newer" : Oldest.ToString(2);

    public bool Accepts(Version installed)
    {
        var order = (installed.Major, installed.Minor).CompareTo((Oldest.Major, Oldest.Minor));
        return AcceptsNewer ? order >= 0 : order == 0;
    }
}
