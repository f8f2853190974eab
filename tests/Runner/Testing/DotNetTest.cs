using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;

namespace RedisInfra.Runner.Testing;

/// <summary>Runs tests of a suite that is built, with one <c>dotnet test</c>, and reads its .trx file.</summary>
internal sealed partial class DotNetTest(string root, TestPlan plan)
{
    /// <summary>If no test starts or ends for this long, a test hangs: the run is ended, and names it.</summary>
    private const string HangLimit = "25m", SoakHangLimit = "90m";

    /// <summary>The end of the output says why a run was aborted.</summary>
    private const int LastLines = 25;

    /// <summary>
    /// The output is read, so it must be English. Tests start hundreds of .NET processes, and these compile their code
    /// faster if the runtime doesn't map each page of it twice. Threads that spin for work take CPU time from servers.
    /// Short calls of Pulumi and kubectl take a fifth less CPU time if Go collects garbage less often.
    /// </summary>
    private static readonly string[] s_variables =
    [
        "DOTNET_CLI_UI_LANGUAGE=en", "DOTNET_EnableWriteXorExecute=0", "DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0",
        "GOGC=400",
    ];

    /// <summary>A filter for just these tests.</summary>
    public static string FilterFor(IEnumerable<TestResult> tests) =>
        string.Join('|', tests.Select(test => $"DisplayName={Special().Replace(test.Name, @"\$0")}"));

    /// <summary>Runs the entry point of a test project that is built, and returns its exit code.</summary>
    public static Task<int> RunProgramAsync(
        string project, string[] arguments, Action<string> output, CancellationToken cancellationToken) =>
        Child.RunAsync(
            "env", [.. s_variables, DotNet.Program, AssemblyIn(project), .. arguments], output, cancellationToken);

    /// <summary>The names of the plan's tests in a suite.</summary>
    /// <exception cref="InvalidOperationException">The tests couldn't be listed.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(Suite suite, CancellationToken cancellationToken)
    {
        var lines = new List<string>();
        var exit = await Child.RunAsync(
            "env", [.. Command(suite, plan.Filters[suite]), "--list-tests"], lines.Add, cancellationToken);
        if (exit != ExitCodes.Done)
            throw new InvalidOperationException($"The {suite.Name} couldn't be listed:\n{string.Join('\n', lines)}");

        return [.. lines.Where(line => ListedTest().IsMatch(line)).Select(line => line.Trim())];
    }

    /// <param name="suite">Its projects run side by side.</param>
    /// <param name="filter">Which of its tests, as in dotnet test.</param>
    /// <param name="output">Gets each line that the tool prints.</param>
    /// <param name="cancellationToken">Ends the tests.</param>
    public async Task<SuiteResult> RunAsync(
        Suite suite, string filter, Action<string> output, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-test-");
        try
        {
            var trx = Path.Combine(folder.FullName, "results.trx");
            var lines = new List<string>();
            var exit = await Child.RunAsync(
                "env",
                [
                    .. Command(suite, filter),
                    "--logger", "console;verbosity=normal", "--logger", $"trx;LogFileName={trx}",
                    "--results-directory", folder.FullName, .. HangOptions(suite),
                    "--", "RunConfiguration.MaxCpuCount=0",
                ],
                line =>
                {
                    lines.Add(line);
                    output(line);
                },
                cancellationToken);

            var result = new SuiteResult(suite, File.Exists(trx) ? TestResult.Read(trx) : []);
            var wasAborted = lines.Any(line => line.StartsWith("Test Run Aborted", StringComparison.Ordinal));
            var failedWithoutReason = exit != ExitCodes.Done && !result.Failed.Any();
            return wasAborted || failedWithoutReason
                ? result.WithObstacle("the run was aborted", string.Join('\n', lines.TakeLast(LastLines)))
                : result;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private string[] Command(Suite suite, string filter) =>
    [
        .. s_variables, DotNet.Program, "test", .. plan.ProjectsOf(suite, root).Select(AssemblyIn), "--filter", filter,
    ];

    private string[] HangOptions(Suite suite)
    {
        // Watching for hangs takes another process for each project, with seconds of processor time.
        if (plan.IsQuick && suite == Suite.Unit)
            return [];

        var limit = plan.HasSoakTests ? SoakHangLimit : HangLimit;
        return ["--blame-hang-timeout", limit, "--blame-hang-dump-type", "none"];
    }

    private static string AssemblyIn(string project) =>
        Path.Combine(project, "bin", "Release", "net11.0", $"{Path.GetFileName(project)}.dll");

    [GeneratedRegex(@"[\\()&|=!~]")]
    private static partial Regex Special();

    [GeneratedRegex(@"^    \w+\.[\w.]+")]
    private static partial Regex ListedTest();
}
