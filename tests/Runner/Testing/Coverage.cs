using System.Globalization;
using System.Xml.Linq;

namespace RedisInfra.Runner.Testing;

/// <summary>The lines of RedisInfra that tests ran, from the reports of coverlet.</summary>
internal static class Coverage
{
    /// <summary>Which assemblies are measured: the product, without the stand-ins for Pulumi.</summary>
    public const string Collector = "XPlat Code Coverage;Include=[RedisInfra.*]*,[redisinfra]*,[pulumi-resource-*]*;"
        + "Exclude=[RedisInfra.StandIns.*]*;ExcludeByFile=**/obj/**;SingleHit=true";

    /// <summary>The lines in a report of the format Cobertura.</summary>
    public static IEnumerable<Line> Read(XDocument report) =>
        from package in report.Descendants("package")
        from type in package.Descendants("class")
        from line in type.Elements("lines").Elements("line")
        select new Line(
            (string)package.Attribute("name")!,
            // Each report has file names from another folder on.
            $"{type.Attribute("name")} {Path.GetFileName((string?)type.Attribute("filename"))}",
            (int)line.Attribute("number")!, (long)line.Attribute("hits")! > 0);

    /// <summary>The percentage of each assembly, and of all. A line counts if any test project ran it.</summary>
    public static IEnumerable<string> Summary(IEnumerable<Line> reported)
    {
        var lines = reported.GroupBy(line => line with { HasRun = false })
            .Select(same => same.Key with { HasRun = same.Any(line => line.HasRun) }).ToList();
        return lines.Count == 0 ? ["line coverage of the unit tests: not measured"] :
        [
            $"line coverage of the unit tests: {Percent(lines)}",
            .. lines.GroupBy(line => line.Assembly).OrderBy(assembly => assembly.Key, StringComparer.Ordinal)
                .Select(assembly => $"  {assembly.Key}: {Percent([.. assembly])}"),
        ];
    }

    private static string Percent(List<Line> lines) => string.Create(
        CultureInfo.InvariantCulture,
        $"{100.0 * lines.Count(line => line.HasRun) / lines.Count:0.0} % of {lines.Count:N0} lines");

    internal sealed record Line(string Assembly, string Place, int Number, bool HasRun);
}
