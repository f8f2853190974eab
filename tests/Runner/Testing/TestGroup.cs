namespace RedisInfra.Runner.Testing;

/// <summary>
/// A set of tests, by what they need. The trait Category says how often a test runs: see docs/contributing.md.
/// </summary>
/// <param name="Name">What the command line calls it.</param>
/// <param name="Holds">Whether a test project is of it.</param>
/// <param name="Filter">Which tests of these projects are.</param>
/// <param name="Turn">Groups with the same turn run side by side.</param>
internal sealed record TestGroup(string Name, Func<string, bool> Holds, string Filter, int Turn)
{
    public const string RedisProject = "Redis.Tests";
    public const string KubernetesProject = "Kubernetes.Tests";
    public const string CliProject = "RedisInfra.Cli.Tests";
    public const string TidyProject = "Tidy.Tests";
    public const string Soak = "Category=Soak";
    private const string Once = "Category!=Soak";
    private const string Always = "Category=Default";
    private const string NotAlways = $"Category!=Default&{Once}";

    private static readonly TestGroup s_unit = new("unit", IsUnit, Once, Turn: 1);

    private static readonly TestGroup s_redis = new("redis", project => project == RedisProject, Once, Turn: 2);

    /// <summary>Not beside the Redis tests: on two cores, starting pods made their clients time out.</summary>
    private static readonly TestGroup s_kubernetes =
        new("kubernetes", project => project == KubernetesProject, Once, Turn: 3);

    private static readonly TestGroup s_soak = new("soak", _ => true, Soak, Turn: 4);

    public static readonly IReadOnlyList<TestGroup> All = [s_unit, s_redis, s_kubernetes, s_soak];

    /// <summary>What runs when nothing is named.</summary>
    public static readonly IReadOnlyList<TestGroup> Default =
    [
        s_unit with { Filter = $"Category!=Slow&{Once}", MeasuresCoverage = true },
        s_redis with { Filter = $"{Always}&{Once}" },
        s_kubernetes with { Filter = Always },
    ];

    /// <summary>Which share of its tests runs (see <see cref="Shares"/>); null for all of them.</summary>
    public int? Share { get; private init; }

    /// <summary>Whether the lines that its tests run are counted.</summary>
    public bool MeasuresCoverage { get; private init; }

    /// <summary>A share of the tests that are neither in <see cref="Default"/> nor soak tests.</summary>
    public static IReadOnlyList<TestGroup> Others(int share) =>
    [
        s_unit with { Filter = "Category=Slow" },
        s_redis with { Filter = NotAlways, Share = share },
        s_kubernetes with { Filter = NotAlways, Share = share },
    ];

    /// <summary>Whether the tests of a project need neither servers nor the lab.</summary>
    public static bool IsUnit(string project) => project is not (RedisProject or KubernetesProject);

    /// <summary>The group's projects under <paramref name="testsFolder"/>, by name.</summary>
    public IReadOnlyList<string> FindProjects(string testsFolder) =>
        [.. Directory.EnumerateDirectories(testsFolder, "*.Tests")
            .Select(folder => Path.GetFileName(folder)!)
            .Where(name => File.Exists(Path.Combine(testsFolder, name, name + ".csproj")) && Holds(name))
            .Order(StringComparer.Ordinal)];
}
