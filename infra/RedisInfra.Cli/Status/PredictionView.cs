using RedisInfra.Model.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>The answers to "what if this node or zone fails?", for people and in JSON.</summary>
internal static class PredictionView
{
    /// <summary>One line if the deployment survives every failure; otherwise one more for each outcome.</summary>
    public static IEnumerable<string> Lines(string deployment, IReadOnlyList<Prediction> predictions)
    {
        if (predictions.Count == 0)
            return [];
        if (predictions.All(prediction => prediction.Outcome == FailureOutcome.GoesOn))
            return [$"{deployment} goes on if any one of its {CountDomains(predictions)} fails."];

        var outcomes = predictions.GroupBy(prediction => prediction.Outcome, prediction => prediction.Subject)
            .OrderByDescending(same => same.Key)
            .Select(same => $"    {Amounts.List(same)}: {NameOf(same.Key)}");
        return [$"{deployment}, if one of these fails:", .. outcomes];
    }

    public static object ToDocument(Prediction prediction) =>
        new { prediction.Node, prediction.Zone, Outcome = NameOf(prediction.Outcome), prediction.Reason };

    private static string CountDomains(IReadOnlyList<Prediction> predictions)
    {
        var nodes = Amounts.Count(predictions.Count(prediction => prediction.Node is not null), "node");
        var zones = predictions.Count(prediction => prediction.Zone is not null);
        return zones == 0 ? nodes : $"{nodes} or {Amounts.Count(zones, "zone")}";
    }

    private static string NameOf(FailureOutcome outcome) => outcome switch
    {
        FailureOutcome.GoesOn => "goes on",
        FailureOutcome.Stops => "stops",
        FailureOutcome.DataUnavailable => "data unavailable",
        _ => "loses data",
    };
}
