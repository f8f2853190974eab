using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Health;

namespace Lab.Tests.Walk;

/// <summary>What became of a step.</summary>
/// <param name="Action">Its action.</param>
/// <param name="Mishaps">Its mishaps, in their order.</param>
/// <param name="IsApplied">False if it was refused, has failed, or was left unfinished.</param>
internal sealed record Outcome(string Action, IReadOnlyList<string> Mishaps, bool IsApplied);

/// <summary>The life of one deployment in a walk: random steps, each followed by the same checks.</summary>
internal sealed class Round(CliProject project, WalkLog log, string topology, string favorite, Random random)
{
    private const string Eviction = "eviction", SlowLink = "slow link", Interruption = "interruption";
    private const string Fault = "fault of a server";
    private const string Target = "--target", Replace = "--replace";
    private const string StatefulSet = "kubernetes:apps/v1:StatefulSet";
    private const int MaxMishaps = 8, MaxDraws = 100;

    private static readonly string[] s_options =
    [
        Target, Target, Target, Replace, Replace, "--refresh", "--skip-preview", "--skip-preview --continue-on-error",
    ];

    private static readonly string[] s_withTarget = ["", "--target-dependents", "--skip-preview"];

    /// <summary>What a recovery may run if the message names it. None of these gives up data.</summary>
    private static readonly string[] s_remedies =
        ["up --disable-integrity-checking", "cancel", "up --refresh", "refresh"];

    private readonly Steps _steps = new(topology, project.Namespace, random);
    private readonly Faults _faults = new(project, log, random);

    /// <summary>The stack files that were applied. The last one is the last good file.</summary>
    private readonly List<StackText> _history = [];

    private WalkKeys _keys = null!;

    public async Task DeployAsync()
    {
        await log.BeginAsync();
        // This adds the salt of the passphrase, which each later file needs.
        (await log.RunAsync($"redisinfra stack init {CliProject.Stack}")).Succeeded();
        var empty = new StackText(await File.ReadAllTextAsync(project.StackFile));
        var drawn = Enumerable.Range(0, MaxDraws).Select(_ => _steps.DrawFirst(empty));
        var withFaults = favorite == "fault" ? drawn.FirstOrDefault(_steps.SurvivesFaults) : null;
        _history.Add(withFaults ?? drawn.First());
        log.Use(_history[0]);
        (await log.RunAsync($"redisinfra {Step.Up} --skip-preview")).Succeeded();
        log.Add("# Write some keys now. After each step, redisinfra status must be ok, with an empty preview.");
        _keys = project.Own(new WalkKeys(project, topology));
        await _keys.FillAsync(_steps.DatabasesOf(_history[0]));
    }

    /// <summary>Takes a step, and fails if the oracle doesn't hold afterwards.</summary>
    /// <param name="isLast">Whether a stopped deployment must start, so that its keys can be read.</param>
    public async Task<Outcome> StepAsync(bool isLast)
    {
        var good = _history[^1];
        var mustStart = isLast && Steps.IsStopped(good);
        var step = mustStart ? Steps.Start(good) : _steps.Draw(_history, await ServersAsync(), favorite);
        Announce(step.Change == "" ? step.Command : step.Change);
        log.Use(step.File);
        if (step.Accident is { } accident)
            await log.RunAsync(accident);

        // That is every second step that allows a fault, and about one in three of the others.
        var hasFault = AllowsFault(step) && random.Next(2) == 0;
        var hasMishaps = hasFault || random.NextDouble() < (step.IsRisky ? 0.75 : 0.25);
        var outcome = hasMishaps
            ? await RunWithMishapsAsync(step, hasFault)
            : new Outcome(step.Action, [], IsApplied: (await log.RunAsync($"redisinfra {step.Command}")).Exit == 0);
        if (outcome.IsApplied && step.File != good)
            _history.Add(step.File);
        if (!outcome.IsApplied && step.Accident is not null)
            await FinishUndoAsync(step);

        var wasPlainUp = outcome.IsApplied && !hasMishaps && step.Command == Step.Up;
        log.Use(_history[^1]);
        if (!wasPlainUp)
            (await RunWithRemediesAsync(Step.Up)).Succeeded();
        await VerifyAsync(
            isHealing: outcome.Mishaps.Any(mishap => mishap is Eviction or SlowLink or Interruption or Fault));
        return outcome;
    }

    /// <summary>People whose update is stuck try one thing after the other, so a mishap may follow a mishap.</summary>
    private async Task<Outcome> RunWithMishapsAsync(Step step, bool beginsWithFault)
    {
        List<string> mishaps = [];
        bool isApplied;
        do
        {
            var pods = await project.PodsAsync(CommonLabels.OwnSelector);
            var mishap = beginsWithFault && mishaps.Count == 0 ? Fault : DrawMishap(step, hasPods: pods.Count > 0);
            mishaps.Add(mishap);
            Announce($"  with {mishap}");
            var result = await RunAsync(step, mishap, [.. pods.OrderBy(pod => pod.Name)]);
            isApplied = result.Exit == 0 && mishap != Target;
        }
        while (!isApplied && mishaps.Count < MaxMishaps && random.Next(8) > 0);

        // A restricted change, such as a larger volume, can't be rolled back once it has begun.
        var runsAgain = random.Next(2) == 0 || step.Kinds.HasFlag(ChangeKind.Refused) || step.Command != Step.Up;
        if (!isApplied && runsAgain)
            isApplied = (await RunWithRemediesAsync(step.Command)).Exit == 0;
        return new Outcome(step.Action, mishaps, isApplied);
    }

    /// <summary>An undo may be refused while a pod is away, but not for good.</summary>
    private Task FinishUndoAsync(Step step)
    {
        return Poll.UntilAsync(IsUndoneAsync, Poll.Healing, () => "the undo of the flush");

        async Task<bool> IsUndoneAsync()
        {
            var status = await project.RunAsync("status");
            var isNothingLeft = status.Exit == 0 && !status.Output.Contains("--before-flush");
            return isNothingLeft || (await log.RunAsync($"redisinfra {step.Command}")).Exit == 0;
        }
    }

    private void Announce(string title)
    {
        log.Add($"# {title}");
        Timeline.Print($"  {title}");
    }

    private async Task<List<string>> ServersAsync() =>
        [.. (await project.PodsAsync(Steps.ServerLabels)).Select(pod => pod.Name).Order()];

    /// <summary>What must hold after a plain up of the last good file.</summary>
    private async Task VerifyAsync(bool isHealing)
    {
        var good = _history[^1];
        if (!Steps.IsStopped(good))
        {
            await _keys.VerifyAsync(_faults.Excuses);
            await _keys.FillAsync(_steps.DatabasesOf(good));
        }

        (isHealing ? await project.WaitUntilHealthyAsync() : await project.RunAsync("status")).Succeeded();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        var record = DeclarationRecord.From(await project.GetAsync("ConfigMap", $"{Steps.Name}-declaration"));
        Assert.True(record.IsComplete, "the record isn't complete after an update that has succeeded");
    }

    private async Task<CliResult> RunWithRemediesAsync(string command)
    {
        var result = await log.RunAsync($"redisinfra {command}");
        var remedy = s_remedies.FirstOrDefault(
            words => result.Output.Contains($"redisinfra {words}") || result.Output.Contains($"pulumi {words}"));
        if (result.Exit == 0 || remedy is null)
            return result;

        await log.RunAsync($"redisinfra {remedy} --yes");
        return await log.RunAsync($"redisinfra {command}");
    }

    private string DrawMishap(Step step, bool hasPods)
    {
        List<string> mishaps = [Interruption, Interruption];
        if (step.Command == Step.Up)
            mishaps.AddRange(s_options);
        // No other mishap skips the steps that protect moving data, and this one only takes seconds.
        if (step.IsRisky)
            mishaps.AddRange(Enumerable.Repeat(Target, 6));
        if (hasPods)
            mishaps.Add(SlowLink);

        // docs/data-loss.md names what an eviction loses otherwise.
        var keepsKeys = _steps.SurvivesEviction(_history[^1]) && _steps.SurvivesEviction(step.File);
        if (hasPods && keepsKeys && !step.Kinds.HasFlag(ChangeKind.MovesData))
            mishaps.AddRange([Eviction, Eviction]);

        if (hasPods && AllowsFault(step))
            mishaps.AddRange([Fault, Fault]);
        return _steps.Pick(mishaps);
    }

    /// <summary>docs/data-loss.md names a shard that fails during a ring change, and a flush that is missed.</summary>
    private bool AllowsFault(Step step) =>
        step.Accident is null && !(topology == "twemproxy" && step.Kinds.HasFlag(ChangeKind.MovesData))
        && _steps.SurvivesFaults(_history[^1]) && _steps.SurvivesFaults(step.File);

    private Task<CliResult> RunAsync(Step step, string mishap, IReadOnlyList<LivePod> pods)
    {
        var line = $"redisinfra {step.Command}";
        var movesSlots = topology == "cluster" && step.Kinds.HasFlag(ChangeKind.MovesData);
        return mishap == Fault ? _faults.AccompanyAsync(line, movesSlots) : RunAsync(line, mishap, pods);
    }

    private Task<CliResult> RunAsync(string line, string mishap, IReadOnlyList<LivePod> pods) => mishap switch
    {
        Target => log.RunAsync($"{line} {Target} '{DrawUrn()}' {_steps.Pick(s_withTarget)}"),
        Replace => log.RunAsync($"{line} {Replace} '{DrawUrn()}' {_steps.Pick(["", "--skip-preview"])}"),
        Interruption => log.RunAsync($"timeout -s {_steps.Pick(["INT", "KILL"])} {random.Next(2, 20)} {line}"),
        Eviction => log.RunAsync($"(sleep {random.Next(15)}; {Evict(_steps.Pick(pods).Name)}) &\n{line}"),
        SlowLink => RunWithSlowLinkAsync(line, _steps.Pick(pods)),
        _ => log.RunAsync($"{line} {mishap}"),
    };

    private static string Evict(string pod) =>
        $$$"""echo '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"{{{pod}}}"}}'"""
        + $" | kubectl create --raw /api/v1/namespaces/$NS/pods/{pod}/eviction -f -";

    private async Task<CliResult> RunWithSlowLinkAsync(string line, LivePod pod)
    {
        const int KilobytesPerSecond = 20;
        log.Add($"# During the next command, tc limits the link to {pod.Name} to {KilobytesPerSecond} kB/s.");
        await using (await PodFaults.SlowLinkAsync(pod.Uid, KilobytesPerSecond))
            return await log.RunAsync(line);
    }

    /// <summary>Draws a type, half of the time StatefulSet, and then one or all of its resources.</summary>
    private string DrawUrn()
    {
        var resources = JsonNode.Parse(File.ReadAllText(project.StateFile))!["checkpoint"]!["latest"]!["resources"]!;
        var urnsByType = resources.AsArray().ToLookup(found => $"{found!["type"]}", found => $"{found!["urn"]}");
        var types = urnsByType.Select(urns => urns.Key).Order(StringComparer.Ordinal).ToList();
        var type = types.Contains(StatefulSet) && random.Next(2) == 0 ? StatefulSet : _steps.Pick(types);
        return _steps.Pick([$"**{type}::**", _steps.Pick([.. urnsByType[type].Order(StringComparer.Ordinal)])]);
    }
}
