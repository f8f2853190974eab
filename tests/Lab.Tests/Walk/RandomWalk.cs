namespace Lab.Tests.Walk;

/// <summary><c>redisinfra test walk</c>: does at random what users do. See docs/contributing.md.</summary>
/// <param name="favorite">The beginning of an action that is drawn more often; "" for none.</param>
internal sealed class RandomWalk(TimeSpan duration, string favorite)
{
    private const int StepsPerRound = 25;

    private readonly DateTimeOffset _end = Timeline.Now + duration;
    private readonly List<Outcome> _outcomes = [];
    private readonly List<string> _failures = [];

    /// <param name="seed">The seed of the first round. Each further round has the next number.</param>
    /// <param name="topology">The topology of all rounds; "" for one after the other.</param>
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(int seed, string topology)
    {
        var all = RedisInfra.Stacks.StackTopology.All;
        for (; Timeline.Now < _end; seed++)
            await WalkAsync(seed, topology == "" ? all[seed % all.Count].Word : topology);

        PrintCounts("action", outcome => [outcome.Action]);
        PrintCounts("mishap", outcome => outcome.Mishaps.Distinct().DefaultIfEmpty("none"));
        var applied = _outcomes.Count(outcome => outcome.IsApplied);
        if (_outcomes.Count >= StepsPerRound && applied < _outcomes.Count / 2)
            _failures.Add("Most steps weren't applied, so the walk has shown little.");
        _failures.ForEach(Console.WriteLine);
        Console.WriteLine($"{_outcomes.Count} steps, {applied} applied, {_failures.Count} failures");
        return _failures.Count == 0 ? 0 : 1;
    }

    private async Task WalkAsync(int seed, string topology)
    {
        var folder = Path.Combine(Path.GetTempPath(), "redisinfra-walk", $"{topology}-{seed}");
        Timeline.Print($"{topology} with seed {seed}, in {folder}");
        await using var project = await CliProject.CreateAsync();
        var log = new WalkLog(project, folder);
        var round = new Round(project, log, topology, favorite, new Random(seed));
        var number = 0;
        var stepBeganAt = Timeline.Now;
        try
        {
            await round.DeployAsync();
            var isLast = false;
            while (!isLast)
            {
                stepBeganAt = Timeline.Now;
                isLast = ++number == StepsPerRound || stepBeganAt >= _end;
                _outcomes.Add(await round.StepAsync(isLast));
            }
        }
        catch (Exception failure)
        {
            log.AddOutput($"{failure}\n{await project.ReportAsync(stepBeganAt)}");
            Console.WriteLine($"{failure.Message}\n{log.Commands}");
            _failures.Add($"Step {number} failed: ./redisinfra test walk --topology {topology} --seed {seed}");
        }
    }

    private void PrintCounts(string title, Func<Outcome, IEnumerable<string>> rowsOf)
    {
        Console.WriteLine($"\n{title,-36} applied  refused or unfinished");
        var rows = from outcome in _outcomes from row in rowsOf(outcome) group outcome by row;
        foreach (var row in rows.OrderBy(row => row.Key, StringComparer.Ordinal))
        {
            var applied = row.Count(outcome => outcome.IsApplied);
            Console.WriteLine($"{row.Key,-36} {applied,7}  {row.Count() - applied,7}");
        }
    }
}
