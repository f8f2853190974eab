using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// Follows the engine events that <c>pulumi up --json</c> prints, one a line. It knows which steps are running, and
/// decides what stays on the screen.
/// </summary>
/// <param name="previewed">The messages that the preview has shown. The update's checks repeat them.</param>
internal sealed class UpdateProgress(IEnumerable<PreviewMessage> previewed, TimeProvider time)
{
    private readonly HashSet<(string Urn, string Text)> _previewed =
        [.. previewed.Select(message => (message.Urn, message.Labelled))];

    private readonly long _startedAt = time.GetTimestamp();
    private readonly OrderedDictionary<string, RunningStep> _running = [];
    private readonly List<PreviewMessage> _errors = [];
    private string _outputs = "";
    private string _counts = "";

    public bool ShowsOutputs { get; init; } = true;

    /// <summary>The running steps, the oldest first.</summary>
    public IReadOnlyList<RunningStep> Running => _running.Values;

    public int FinishedSteps { get; private set; }

    public TimeSpan Elapsed => time.GetElapsedTime(_startedAt);

    /// <summary>The outputs that have changed, and the number of resources by operation.</summary>
    public string Summary => _outputs + _counts;

    public string Errors => EngineErrors.Format(_errors);

    /// <summary>Takes in one line of Pulumi. Returns the text that stays on the screen; "" for none.</summary>
    public string Read(string line)
    {
        if (Parse(line) is not { } json)
            return line;
        if (json["diagnosticEvent"] is { } diagnostic)
            return OnMessage(PreviewMessage.Read(diagnostic), isProgress: (bool?)diagnostic["ephemeral"] is true);
        if (json["resOutputsEvent"]?["metadata"] is { } finished)
            return OnFinished(finished);
        if (json["resOpFailedEvent"]?["metadata"] is { } failed)
            return _running.Remove($"{failed["urn"]}", out var step) ? Ending(step, "failed after") : "";
        if ((json["stdoutEvent"] ?? json["policyEvent"]) is { } notice)
            return $"{notice["message"]}";

        if (json["resourcePreEvent"]?["metadata"] is { } started)
            OnStarted(started);
        if (json["summaryEvent"]?["resourceChanges"] is JsonObject changes)
            OnSummary(changes);
        return "";
    }

    private static JsonObject? Parse(string line)
    {
        try
        {
            return JsonNode.Parse(line) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string PastOf(string operation) => operation switch
    {
        "same" => "unchanged",
        "create" or "create-replacement" => "created",
        "delete" or "delete-replaced" => "deleted",
        "update" => "updated",
        "replace" => "replaced",
        "refresh" => "refreshed",
        "import" => "imported",
        _ => operation,
    };

    private string OnMessage(PreviewMessage message, bool isProgress)
    {
        if (isProgress)
        {
            // Nothing waits for progress messages, so one may arrive after the end of its step.
            if (_running.TryGetValue(message.Urn, out var step))
                _running[message.Urn] = step with { Progress = message.Text };
            return "";
        }

        if (message.IsError)
            _errors.Add(message);
        if (message.IsError || message.Severity == "debug" || _previewed.Contains((message.Urn, message.Labelled)))
            return "";
        return message.Indented;
    }

    private void OnStarted(JsonNode step)
    {
        // The stack and the components only wait for their children.
        var hasProvider = (bool?)(step["new"] ?? step["old"])?["custom"] is true;
        var urn = $"{step["urn"]}";
        var operation = $"{step["op"]}";
        if (hasProvider && operation is not ("same" or "replace"))
            _running[urn] = new RunningStep(urn, operation, time.GetTimestamp());
    }

    /// <summary>
    /// Only a step that had progress leaves a line. A deletion doesn't, so that the PVCs which are kept stay in view.
    /// </summary>
    private string OnFinished(JsonNode finished)
    {
        if (ShowsOutputs && $"{finished["type"]}" == PlannedStep.StackType)
            _outputs = StackOutputs.FormatChanges(finished["old"]?["outputs"], finished["new"]?["outputs"]);
        if (!_running.Remove($"{finished["urn"]}", out var step))
            return "";

        FinishedSteps++;
        var leavesLine = step.Progress.Length > 0 && step.Op != "delete";
        return leavesLine ? Ending(step, $"{PastOf(step.Op)} in") : "";
    }

    private void OnSummary(JsonObject changes)
    {
        var counts = changes.OrderBy(change => change.Key == "same")
            .Select(change => $"{change.Value} {PastOf(change.Key)}");
        _counts = $"\nResources: {string.Join(", ", counts.DefaultIfEmpty("none changed"))}\n"
            + $"Duration: {Amounts.Time(Elapsed)}\n";
    }

    private string Ending(RunningStep step, string outcome) =>
        $"  {step.Title} {outcome} {Amounts.Time(time.GetElapsedTime(step.StartedAt))}";
}
