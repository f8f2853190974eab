using System.Reflection;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared.
/// </summary>
public sealed class ArgsTests
{
    private static readonly Lazy<Task<ClusterRun>> s_unchanged = new(() => RunAsync(new RedisMonitoringArgs()));

    internal static Dictionary<string, Action<RedisMonitoringArgs>> Changes { get; } = new()
    {
        ["Image"] = args => args.Image = "registry.example/redis_exporter:v1.92.1",
        ["Resources"] = args => args.Resources.Memory = "32Mi",
        ["Namespace"] = args => args.Namespace = "watching",
        ["Labels"] = args => args.Labels = new() { ["release"] = "prometheus" },
        ["Interval"] = args => args.Interval = TimeSpan.FromSeconds(15),
        ["Alerts"] = args => args.Alerts = false,
        ["DisabledAlerts"] = args => args.DisabledAlerts = ["RedisNotScraped"],
        ["AlertLabels"] = args => args.AlertLabels = new() { ["team"] = "shop" },
        ["Required"] = args => args.Required = true,
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        typeof(RedisMonitoringArgs)
            .GetProperties(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            .Select(property => property.Name).Order(StringComparer.Ordinal),
        Changes.Keys.Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = new RedisMonitoringArgs();
        Changes[name](changed);

        var before = await s_unchanged.Value;
        var after = await RunAsync(changed);
        ArgsChanges.AssertDiffer(before, after);
    }

    private static Task<ClusterRun> RunAsync(RedisMonitoringArgs args) =>
        ServerRun.OfAsync(new RedisStandaloneArgs { Monitoring = args });
}
