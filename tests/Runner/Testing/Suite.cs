namespace RedisInfra.Runner.Testing;

/// <summary>Test projects whose tests need the same things.</summary>
internal sealed class Suite
{
    private readonly string? _project;

    private Suite(string name, string? project)
    {
        Name = name;
        _project = project;
    }

    /// <summary>All projects that need neither servers nor the lab.</summary>
    public static Suite Unit { get; } = new("unit tests", project: null);

    public static Suite Redis { get; } = new("Redis tests", "Redis.Tests");

    public static Suite Lab { get; } = new("lab tests", "Lab.Tests");

    public static IReadOnlyList<Suite> FastestFirst { get; } = [Unit, Redis, Lab];

    public string Name { get; }

    /// <summary>The folders of its projects.</summary>
    public IReadOnlyList<string> FindProjects(string root)
    {
        var tests = Path.Combine(root, "tests");
        if (_project is not null)
            return [Path.Combine(tests, _project)];

        return
        [
            .. Directory.EnumerateDirectories(tests, "*.Tests")
                .Where(folder => Directory.EnumerateFiles(folder, "*.csproj").Any())
                .Except([.. Redis.FindProjects(root), .. Lab.FindProjects(root)])
                .Order(StringComparer.Ordinal),
        ];
    }
}
