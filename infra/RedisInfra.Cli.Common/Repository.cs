namespace RedisInfra.Cli.Common;

/// <summary>The folder that holds the solution: scripts, tests and the Pulumi project are found from there.</summary>
internal static class Repository
{
    public const string Solution = "RedisInfra.sln";

    /// <summary>The clone that this program was built in; null if it is installed as a .NET tool.</summary>
    public static string? Clone { get; } = FindAbove(AppContext.BaseDirectory, Solution);

    public static string Root => Clone ?? throw new InvalidOperationException(
        $"bug in RedisInfra: no {Solution} in or above {AppContext.BaseDirectory}");

    /// <summary>The nearest folder, from <paramref name="start"/> upwards, that has a file of this name.</summary>
    public static string? FindAbove(string start, string name)
    {
        var folder = new DirectoryInfo(start);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, name)))
            folder = folder.Parent;
        return folder?.FullName;
    }
}
