namespace Lab.Tests.Placement;

/// <summary>One node fault, with its <see cref="FaultOutcome"/> for each deployment.</summary>
internal sealed class MeasuredFault(FaultOutcome[] outcomes)
{
    private DateTimeOffset _appliedAt;

    public DateTimeOffset StartedAt { get; private set; }

    public IReadOnlyList<FaultOutcome> Outcomes => outcomes;

    public List<string> Failures => [.. outcomes.SelectMany(outcome => outcome.Failures)];

    public static async Task<MeasuredFault> PrepareAsync(NodeFault fault, IEnumerable<WrittenDeployment> deployments) =>
        new(await Task.WhenAll(deployments.Select(deployment => FaultOutcome.PrepareAsync(fault, deployment))));

    public async Task CauseAsync(Func<Task> cause)
    {
        StartedAt = Timeline.Now;
        await cause();
        _appliedAt = Timeline.Now;
    }

    public Task MeasureElectionsAsync() =>
        Task.WhenAll(outcomes.Select(outcome => outcome.MeasureElectionAsync(StartedAt)));

    public Task CheckWritersAsync() => Task.WhenAll(outcomes.Select(outcome => outcome.CheckWritersAsync(_appliedAt)));

    public Task ConcludeAsync(DateTimeOffset readSince) =>
        Task.WhenAll(outcomes.Select(outcome => outcome.ConcludeAsync(StartedAt, _appliedAt, readSince)));

    /// <summary>Reads all writes back, and reports lost ones together with any limit that was exceeded.</summary>
    public async Task AssertPromisesKeptAsync()
    {
        await ConcludeAsync(readSince: default);
        Assert.True(Failures.Count == 0, string.Join('\n', Failures));
    }
}
