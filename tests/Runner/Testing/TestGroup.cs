namespace RedisInfra.Runner.Testing;

/// <summary>
/// A set of tests, by what they need. A test that takes long or does the same again and again has
/// <c>[Trait("Category", "Soak")]</c>, whatever it needs. One on Kubernetes that belongs to every run has
/// <c>[Trait("Category", "Default")]</c>.
/// </summary>
/// <param name="Name">What the command line calls it.</param>
/// <param name="Holds">Whether a test project is of it.</param>
/// <param name="Filter">Which tests of these projects are.</param>
/// <param name="Turn">Groups with the same turn run side by side.</param>
internal sealed record TestGroup(string Name, Func<string, bool> Holds, string Filter, int Turn)
{
    public const string RedisProject = "Redis.Tests";
    public const string KubernetesProject = "Kubernetes.Tests";
    public const string Soak = "Category=Soak";
    private const string Once = "Category!=Soak";

    private static readonly TestGroup s_unit =
        new("unit", project => project is not (RedisProject or KubernetesProject), Once, Turn: 1);

    private static readonly TestGroup s_redis = new("redis", project => project == RedisProject, Once, Turn: 2);

    private static readonly TestGroup s_kubernetes =
        new("kubernetes", project => project == KubernetesProject, Once, Turn: 2);

    private static readonly TestGroup s_soak = new("soak", _ => true, Soak, Turn: 3);

    public static readonly IReadOnlyList<TestGroup> All = [s_unit, s_redis, s_kubernetes, s_soak];

    /// <summary>What runs when nothing is named.</summary>
    public static readonly IReadOnlyList<TestGroup> Default =
        [s_unit, s_redis, s_kubernetes with { Filter = "Category=Default" }];

    /// <summary>The group's projects under <paramref name="testsFolder"/>, by name.</summary>
    public IReadOnlyList<string> FindProjects(string testsFolder) =>
        [.. Directory.EnumerateDirectories(testsFolder, "*.Tests")
            .Select(folder => Path.GetFileName(folder)!)
            .Where(name => File.Exists(Path.Combine(testsFolder, name, name + ".csproj")) && Holds(name))
            .Order(StringComparer.Ordinal)];
}
