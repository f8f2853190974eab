using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel;

/// <summary>
/// Finds the replicas and Sentinels that are gone. Sentinels never forget either by themselves, and count the majority
/// over all known Sentinels, dead ones included.
/// </summary>
internal static class StaleInstances
{
    /// <summary>
    /// Finds instances that don't answer and that every Sentinel considers down. If one Sentinel still reaches an
    /// instance, it is only unreachable from here, and stays.
    /// </summary>
    public static ImmutableArray<StaleInstance> Find(ObservedSet set)
    {
        var sentinels = Reports(set, sentinel => sentinel.Sentinels)
            .Where(report => !set.Answers(report.Instance))
            .GroupBy(report => report.Instance.Id);
        var replicas = Reports(set, sentinel => sentinel.Replicas)
            .Where(report => !set.AnswersAt(report.Instance.Endpoint))
            .GroupBy(report => report.Instance.Endpoint);
        return [.. DownForAll(sentinels, isSentinel: true), .. DownForAll(replicas, isSentinel: false)];
    }

    private static IEnumerable<Report> Reports(
        ObservedSet set, Func<ObservedSentinel, IEnumerable<KnownInstance>> known) =>
        set.Watching.SelectMany(known, (sentinel, instance) => new Report(sentinel.Endpoint, instance));

    private static IEnumerable<StaleInstance> DownForAll(
        IEnumerable<IEnumerable<Report>> byInstance, bool isSentinel) =>
        byInstance.Where(reports => reports.All(report => report.Instance.IsDown))
            .Select(reports => new StaleInstance(
                reports.First().Instance.Endpoint, isSentinel, [.. reports.Select(report => report.Sentinel)]))
            .OrderBy(stale => stale.Endpoint, StringComparer.Ordinal);

    /// <summary>What one Sentinel says about one instance.</summary>
    private sealed record Report(string Sentinel, KnownInstance Instance);
}

/// <summary>A Sentinel or replica that is gone but that Sentinels still know.</summary>
/// <param name="Endpoint">Its last address: "host:port".</param>
/// <param name="IsSentinel">Whether it is a Sentinel; otherwise a replica.</param>
/// <param name="KnownBy">The Sentinels that know it.</param>
internal sealed record StaleInstance(string Endpoint, bool IsSentinel, ImmutableArray<string> KnownBy)
{
    /// <summary>"sentinel 10.0.0.7:26379".</summary>
    public override string ToString() => $"{(IsSentinel ? "sentinel" : "replica")} {Endpoint}";
}
