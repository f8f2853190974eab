using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>Builds the tests once, runs each project by itself, two side by side, and says what came of them.</summary>
internal sealed class TestRunner(IAnsiConsole console, string root, TimeProvider time)
{
    private const int SideBySide = 2;

    /// <summary>A project that takes longer says on which tests.</summary>
    private static readonly TimeSpan s_long = TimeSpan.FromMinutes(2);
    private const int LongestTests = 8;

    /// <summary>More failures have the same reason, and a cut log should have the first ones.</summary>
    private const int MostReasons = 5;

    private readonly string _tests = Path.Combine(root, "tests");
    private readonly ProjectRun _run = new(Path.Combine(root, "tests"), time);
    private readonly Lock _gate = new();

    public async Task<int> RunAsync(
        IReadOnlyList<TestGroup> groups, string? filter, FileInfo? record, bool recordsDurations,
        CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        if (!await BuildAsync(groups, cancellationToken))
            return ExitCodes.Failed;
        Say($"build: {Elapsed(began)}");

        var results = new List<ProjectResult>();
        foreach (var turn in groups.GroupBy(group => group.Turn))
            results.AddRange(await RunTurnAsync([.. turn], filter, cancellationToken));

        string[] scenarios = [.. results.SelectMany(result => result.Scenarios)];
        Say(scenarios.Select(run => run.Replace('\t', ' ')));
        if (record is not null && scenarios.Length > 0)
        {
            var text = await File.ReadAllTextAsync(record.FullName, cancellationToken);
            await File.WriteAllTextAsync(record.FullName, ScenarioTable.Merge(text, scenarios), cancellationToken);
        }

        if (recordsDurations)
        {
            var ran = results.Where(result => !TestGroup.IsUnit(result.Project)).SelectMany(result => result.Tests);
            await File.WriteAllLinesAsync(Durations, ReadShares().With(ran), cancellationToken);
        }

        if (groups.Any(group => group.MeasuresCoverage))
            Say(Coverage.Summary(results.SelectMany(result => result.Lines)));
        return Conclude(results);
    }

    /// <summary>Again at the end, where a cut log still has them: who failed, and who did so only once.</summary>
    private int Conclude(IReadOnlyList<ProjectResult> results)
    {
        var onKubernetes = results.Where(result => result.Project == TestGroup.KubernetesProject);
        var refused = IsCi ? TestCounts.Of(onKubernetes.SelectMany(result => result.Tests)).Skipped : 0;
        if (refused > 0)
            Say($"{refused} Kubernetes tests were skipped, which CI=true doesn't allow.");
        var total = TestCounts.Of(results.SelectMany(result => result.Tests));
        TestResult[] failed = [.. results.SelectMany(result => result.Failed)];
        TestResult[] flaky = [.. results.SelectMany(result => result.Flaky)];
        Say(failed.Take(MostReasons).Concat(flaky).Select(test => $"{test.Name}\n{test.Reason}"));
        Say(failed.Select(test => $"failed: {test.Name}"));
        Say(flaky.Select(test => $"flaky: {test.Name}"));
        Say(total.ToString());
        return total.Failed == 0 && refused == 0 && total.Passed > 0 ? ExitCodes.Done : ExitCodes.Failed;
    }

    private string Durations => Path.Combine(_tests, Shares.File);

    private Shares ReadShares() => new(File.ReadLines(Durations));

    private static bool IsCi => Environment.GetEnvironmentVariable("CI") is "true" or "1";

    /// <summary>The solution when there are several: one restore and one evaluation instead of one a project.</summary>
    private async Task<bool> BuildAsync(IReadOnlyList<TestGroup> groups, CancellationToken cancellationToken)
    {
        string[] projects = [.. groups.SelectMany(group => group.FindProjects(_tests)).Distinct()];
        var target = projects.Length == 1 ? Path.Combine(_tests, projects[0]) : Path.Combine(root, "RedisInfra.sln");
        var lines = new List<string>();
        var exit = await Child.RunAsync(
            DotNet.Program, ["build", target, "-c", "Release", "-v", "q", "-nologo", "-clp:NoSummary"], lines.Add,
            cancellationToken);
        if (exit != ExitCodes.Done)
            Say(lines);
        return exit == ExitCodes.Done;
    }

    /// <summary>What tests need is made first, one after the other: packages can't be installed by two.</summary>
    private async Task<IReadOnlyList<ProjectResult>> RunTurnAsync(
        TestGroup[] groups, string? filter, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        var needs = new TestNeeds(console);
        var results = new List<ProjectResult>();
        var ready = new List<(string Project, TestGroup Group)>();
        foreach (var group in groups)
        {
            foreach (var project in group.FindProjects(_tests))
            {
                if (await needs.MakeAsync(project, cancellationToken))
                    ready.Add((project, group));
                else
                    results.Add(new ProjectResult(project, [], []).With("what its tests need could not be made"));
            }
        }

        var sideBySide = new ParallelOptions
        {
            MaxDegreeOfParallelism = SideBySide,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(ready, sideBySide, async (run, token) =>
        {
            var result = await RunProjectAsync(run.Project, run.Group, filter, token);
            lock (_gate)
                results.Add(result);
        });
        var names = string.Join(" and ", groups.Select(group => group.Name));
        Say($"{names}: {TestCounts.Of(results.SelectMany(result => result.Tests))} in {Elapsed(began)}");
        return results;
    }

    private async Task<ProjectResult> RunProjectAsync(
        string project, TestGroup group, string? filter, CancellationToken cancellationToken)
    {
        var chosen = group.Filter;
        if (group.Share is { } number)
        {
            var shares = ReadShares().Of(project, await _run.ListAsync(project, chosen, cancellationToken));
            var share = shares[number % shares.Count];
            if (share.Count == 0)
                return new ProjectResult(project, [], []).With("its tests could not be listed");
            Say($"  {project}: share {number % shares.Count} of 0 to {shares.Count - 1}, {share.Count} test methods");
            chosen = string.Join('|', share.Select(method => $"FullyQualifiedName={method}"));
        }

        // The tests of the source inspect the assemblies, to which coverlet would add its code.
        var measuresCoverage = group.MeasuresCoverage && project != TestGroup.TidyProject;
        var result = await RunOnceAsync(
            project, filter is null ? chosen : $"({chosen})&({filter})", measuresCoverage, cancellationToken);
        if (result.ToRunAgain is not [_, ..] again)
            return result;
        Say(again.Select(test => $"second try: {test.Name}: {test.Reason.Split('\n')[0]}"));
        return result.With(await RunOnceAsync(project, ProjectRun.FilterOf(again), false, cancellationToken));
    }

    private async Task<ProjectResult> RunOnceAsync(
        string project, string filter, bool measuresCoverage, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        var lines = new List<string>();
        var result = await _run.RunAsync(project, filter, measuresCoverage, lines.Add, cancellationToken);
        if (result.Tests.Count == 0)
            return result;

        var longest = time.GetElapsedTime(began) > s_long
            ? result.Tests.OrderByDescending(test => test.Took).Take(LongestTests)
            : [];
        // What passed tells only how far a run came.
        var told = lines.Where(line =>
            result.Obstacle is not null || !line.StartsWith("  Passed ", StringComparison.Ordinal));
        Say(
        [
            .. result.Failed.Any() ? told : [],
            $"  {project}: {TestCounts.Of(result.Tests)} in {Elapsed(began)}",
            .. longest.Select(test => $"    {test.Took.TotalSeconds,4:F0}s {test.Name}"),
        ]);
        return result;
    }

    private string Elapsed(long began) => $"{time.GetElapsedTime(began).TotalSeconds:F0}s";

    /// <summary>The lines together, whoever else says something.</summary>
    private void Say(params IEnumerable<string> lines)
    {
        lock (_gate)
        {
            foreach (var line in lines)
                console.WriteLine(line);
        }
    }
}
