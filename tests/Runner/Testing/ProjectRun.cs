using System.Text.RegularExpressions;
using System.Xml.Linq;
using RedisInfra.Cli.Common;

namespace RedisInfra.Runner.Testing;

/// <summary>Runs tests of a project that is built, by <c>dotnet test</c>, and reads its .trx file.</summary>
internal sealed partial class ProjectRun(string testsFolder, TimeProvider time)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromHours(3);

    /// <summary>A test that runs longer hangs: the run is ended, and names it.</summary>
    private const string TestLimit = "17m", SoakTestLimit = "45m";

    /// <summary>A filter for just these tests.</summary>
    public static string FilterOf(IEnumerable<TestResult> tests) =>
        string.Join('|', tests.Select(test => $"DisplayName={Special().Replace(test.Name, @"\$0")}"));

    /// <summary>The full names of the test methods that match.</summary>
    public async Task<IReadOnlyList<string>> ListAsync(
        string project, string filter, CancellationToken cancellationToken)
    {
        var lines = new List<string>();
        await RunToolAsync(project, ["--list-tests", "--filter", filter], lines.Add, cancellationToken);
        return
        [
            .. lines.Where(line => line.StartsWith($"    {project}.", StringComparison.Ordinal))
                .Select(line => TestResult.MethodOf(line.Trim())).Distinct(),
        ];
    }

    /// <param name="project">Its name.</param>
    /// <param name="filter">Which of its tests, as in dotnet test.</param>
    /// <param name="measuresCoverage">Whether to count the lines that they run.</param>
    /// <param name="line">Gets what the tool says.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task<ProjectResult> RunAsync(
        string project, string filter, bool measuresCoverage, Action<string> line, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-test-");
        try
        {
            var trx = Path.Combine(folder.FullName, "results.trx");
            var scenarios = Path.Combine(folder.FullName, "scenarios");
            var wasAborted = false;
            var exit = await RunToolAsync(
                project,
                [
                    "--filter", filter, "--logger", $"trx;LogFileName={trx}", "--results-directory", folder.FullName,
                    "--environment", $"REDISINFRA_RUNS={scenarios}",
                    "--blame-hang-timeout", filter.Contains(TestGroup.Soak) ? SoakTestLimit : TestLimit,
                    .. measuresCoverage ? Collect(project) : [],
                ],
                text =>
                {
                    wasAborted |= text.StartsWith("Test Run Aborted", StringComparison.Ordinal);
                    line(text);
                },
                cancellationToken);
            var result = new ProjectResult(
                project, File.Exists(trx) ? TestResult.Read(trx) : [],
                File.Exists(scenarios) ? await File.ReadAllLinesAsync(scenarios, cancellationToken) : [])
            {
                Lines =
                [
                    .. folder.EnumerateFiles("coverage.cobertura.xml", SearchOption.AllDirectories).Take(1)
                        .SelectMany(report => Coverage.Read(XDocument.Load(report.FullName))),
                ],
            };
            return wasAborted || (exit != ExitCodes.Done && !result.Failed.Any())
                ? result.With("the run broke off")
                : result;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>The build writes down where coverlet is, because an assembly doesn't know it.</summary>
    private string[] Collect(string project) =>
    [
        "--collect", Coverage.Collector,
        "--test-adapter-path", File.ReadAllText(Path.Combine(OutputOf(project), "coverlet.path")).Trim(),
    ];

    private string OutputOf(string project) => Path.Combine(testsFolder, project, "bin", "Release", "net10.0");

    private async Task<int> RunToolAsync(
        string project, string[] more, Action<string> line, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(s_limit, time);
        using var both = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var dll = Path.Combine(OutputOf(project), project + ".dll");
        try
        {
            return await Child.RunAsync(
                DotNet.Program,
                [
                    "test", dll, "--logger", "console;verbosity=normal", "--blame-hang",
                    "--blame-hang-dump-type", "none", .. more,
                ],
                line, both.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            line($"{project} did not end within {s_limit.TotalMinutes} minutes and was killed");
            return ExitCodes.Failed;
        }
    }

    [GeneratedRegex(@"[\\()&|=!~]")]
    private static partial Regex Special();
}
