using RedisInfra.Cli.Common;

namespace RedisInfra.Runner.Testing;

/// <summary>A feature is the name of a folder with tests, in any test project and at any depth.</summary>
internal static class Features
{
    private const string SoakTrait = """[Trait("Category", "Soak")]""";

    /// <summary>In lower case. A folder with only helpers or soak tests is left out: it would run nothing.</summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. FoldersWithTests(Suite.FastestFirst).SelectMany(path => path).Distinct()];

    /// <summary>The first folders of the Redis and lab tests. The other names mostly select quick unit tests.</summary>
    public static IReadOnlyList<string> Main { get; } =
    [
        .. FoldersWithTests([Suite.Redis, Suite.Lab]).Select(path => path[0]).Distinct().Order(StringComparer.Ordinal),
    ];

    /// <summary>The first folder below the project of a test class; null if the class is in no folder.</summary>
    public static string? FindForClass(string fullName) =>
        fullName.Split('.').SkipWhile(part => part != "Tests").ToList() is [_, var folder, _, ..]
            ? folder.ToLowerInvariant()
            : null;

    /// <summary>Namespaces follow folders, and the filters of <c>dotnet test</c> ignore case.</summary>
    public static string FilterFor(string name) => $"FullyQualifiedName~.{name}.";

    /// <returns>For each test class, the folders between its project and its file.</returns>
    private static IEnumerable<string[]> FoldersWithTests(IEnumerable<Suite> suites) =>
        from project in suites.SelectMany(suite => suite.FindProjects(Repository.Root))
        from folder in Directory.EnumerateDirectories(project)
        where Path.GetFileName(folder) is not ("bin" or "obj" or "Harness")
        from file in Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
        where IsTestClass(file) && !File.ReadLines(file).Contains(SoakTrait)
        select Path.GetRelativePath(project, file).ToLowerInvariant().Split(Path.DirectorySeparatorChar)[..^1];

    private static bool IsTestClass(string file) =>
        file.EndsWith("Tests.cs", StringComparison.Ordinal) || file.EndsWith("Journey.cs", StringComparison.Ordinal);
}
