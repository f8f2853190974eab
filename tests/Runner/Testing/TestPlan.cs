namespace RedisInfra.Runner.Testing;

/// <summary>Which tests run. The trait Category and the folder of a test decide: see docs/contributing.md.</summary>
/// <param name="Filters">The filter for <c>dotnet test</c> of each suite that runs.</param>
internal sealed record TestPlan(IReadOnlyDictionary<Suite, string> Filters)
{
    private const string SoakFilter = "Category=Soak";
    private const string NotSoak = "Category!=Soak";
    private const string MainUnitTests = $"Category!=Slow&{NotSoak}";
    private const string MainServerTests = $"(Category=Quick|Category=Default)&{NotSoak}";
    private const string QuickUnitTests = $"Category!=Default&{MainUnitTests}";
    private const string QuickServerTests = $"Category=Quick&Category!=Default&{NotSoak}";

    /// <summary><c>redisinfra test unit</c>.</summary>
    public static TestPlan Unit { get; } =
        new(new Dictionary<Suite, string> { [Suite.Unit] = QuickUnitTests }) { IsQuick = true };

    /// <summary><c>redisinfra test</c>.</summary>
    public static TestPlan Quick { get; } = Create(QuickUnitTests, QuickServerTests) with { IsQuick = true };

    /// <summary><c>redisinfra test main</c>, which .ci/run runs.</summary>
    public static TestPlan Main { get; } = Create(MainUnitTests, MainServerTests);

    public static TestPlan All { get; } = Create(NotSoak, NotSoak);

    public static TestPlan Soak { get; } = Create(SoakFilter, SoakFilter);

    /// <summary>Whether it only has tests of the quick check, which need no tool except Redis.</summary>
    public bool IsQuick { get; private init; }

    /// <summary>The folders of the only projects that can have its tests; null if any project can.</summary>
    public IReadOnlyList<string>? OnlyProjects { get; private init; }

    public bool HasSoakTests => Filters.Values.Any(filter => filter.Contains(SoakFilter));

    /// <summary>
    /// The tests in the folders of a feature, and all quick unit tests, because many of them, such as the snapshots
    /// of manifests, cover several features at once.
    /// </summary>
    public static TestPlan ForFeature(string name)
    {
        var filter = $"{Features.FilterFor(name)}&{NotSoak}";
        return Create(filter, filter).Union(Unit);
    }

    /// <summary>What <c>redisinfra test walk</c> needs: the lab, and the project with its harness.</summary>
    public static TestPlan Walk(string root) =>
        All.Without(Suite.Unit).Without(Suite.Redis) with { OnlyProjects = Suite.Lab.FindProjects(root) };

    /// <summary>The tests of both plans, each test once.</summary>
    public TestPlan Union(TestPlan other)
    {
        var filters = Filters.Concat(other.Filters)
            .GroupBy(pair => pair.Key, pair => $"({pair.Value})")
            .ToDictionary(group => group.Key, group => string.Join('|', group));
        return new(filters) { IsQuick = IsQuick && other.IsQuick };
    }

    /// <summary>Only the tests that also match the user's filter.</summary>
    public TestPlan Where(string filter) =>
        this with { Filters = Filters.ToDictionary(pair => pair.Key, pair => $"({pair.Value})&({filter})") };

    /// <summary>
    /// If a filter is just a name, leaves out the projects whose sources don't contain that name. They are then neither
    /// built nor searched, and their servers aren't started.
    /// </summary>
    public TestPlan InProjectsWith(string filter, string root)
    {
        var words = filter.Replace("FullyQualifiedName~", "").Split('.');
        var isName = words.All(word => word.All(letter => char.IsLetterOrDigit(letter) || letter == '_'));
        if (!isName)
            return this;

        var projects = Filters.Keys.SelectMany(suite => suite.FindProjects(root)).Where(HasName).ToList();
        var filters = Filters.Where(pair => pair.Key.FindProjects(root).Intersect(projects).Any());
        return this with { Filters = filters.ToDictionary(), OnlyProjects = projects };

        bool HasName(string project)
        {
            var files = Directory.EnumerateFiles(project, "*.cs", SearchOption.AllDirectories);
            var sources = string.Concat(files.Select(File.ReadAllText));
            return words.All(word => sources.Contains(word, StringComparison.OrdinalIgnoreCase));
        }
    }

    public bool Has(Suite suite) => Filters.ContainsKey(suite);

    /// <summary>The folders of the projects that run for a suite.</summary>
    public IEnumerable<string> ProjectsOf(Suite suite, string root) =>
        suite.FindProjects(root).Where(project => OnlyProjects is null || OnlyProjects.Contains(project));

    public TestPlan Without(Suite suite) =>
        this with { Filters = Filters.Where(pair => pair.Key != suite).ToDictionary() };

    private static TestPlan Create(string unitFilter, string serverFilter) => new(new Dictionary<Suite, string>
    {
        [Suite.Unit] = unitFilter,
        [Suite.Redis] = serverFilter,
        [Suite.Lab] = serverFilter,
    });
}
