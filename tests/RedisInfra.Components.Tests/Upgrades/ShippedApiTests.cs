using System.Text.RegularExpressions;

namespace RedisInfra.Components.Tests.Upgrades;

/// <summary>
/// The analyzer compares the code with the API files. This test compares those files with the baseline, and also
/// notices a missing member in a build without analyzers.
/// </summary>
public sealed partial class ShippedApiTests
{
    private const string Removed = "*REMOVED*";

    [Fact]
    public async Task PublicApi_OfTheBaseline_IsShipped_OrTheChangelogHasItsBreak()
    {
        var removed = Read("Unshipped").Where(line => line.StartsWith(Removed)).Select(line => line[Removed.Length..]);
        await Baseline.RecordAsync("public-api.txt", () => Task.FromResult(
            Read("Shipped").Union(Read("Unshipped")).Where(line => !line.StartsWith(Removed)).Except(removed)));
        Baseline.RequireRecorded(Baseline.PathOf("public-api.txt"));
        var baseline = File.ReadAllLines(Baseline.PathOf("public-api.txt"));

        var broken = baseline.Except(Read("Shipped").Except(removed).Where(Exists));

        var listed = Regex.Matches(Baseline.UpgradeSteps, "`[^`]+`")
            .SelectMany(code => Regex.Split(code.Value, @"\W")).ToHashSet();
        Assert.All(broken, line => Assert.Contains(PathOf(line)[^1], listed));
    }

    private static IEnumerable<string> Read(string kind) =>
        File.ReadAllLines(Path.Combine(Baseline.Root, $"components/RedisInfra.Components/PublicAPI.{kind}.txt"))
            .Where(line => !line.StartsWith('#'));

    private static bool Exists(string line)
    {
        var path = PathOf(line);
        var members = typeof(RedisCluster).Assembly.GetExportedTypes().Where(type => !type.IsNested)
            .Where(type => type.Name == path[0]).Cast<System.Reflection.MemberInfo>();
        foreach (var name in path.Skip(1))
            members = members.OfType<Type>().SelectMany(type => type.Name == name ? [type] : type.GetMember(name));

        // A protected member, such as those that a record has, is left to the analyzer.
        return members.Any() || line.Contains("virtual ") || line.Contains("override ");
    }

    /// <summary>The names of a line's type, its nested types, and its member.</summary>
    private static string[] PathOf(string line) =>
        [.. Symbol().Match(line).Groups[1].Value.Split('.').Except(["get", "set", "init", "operator", ""])];

    [GeneratedRegex(@"RedisInfra\.Components\.([\w.]+)")]
    private static partial Regex Symbol();
}
