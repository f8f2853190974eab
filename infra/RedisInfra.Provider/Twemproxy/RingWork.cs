using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>The common part of a pool's Drain and Topology: observes, previews and moves.</summary>
internal sealed class RingWork(ProviderEnvironment environment, EngineLog log, bool isDrain)
{
    /// <summary>
    /// Moving the keys of a big pool takes long. A move that this limit stops continues with the next up.
    /// </summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromHours(2);

    /// <summary>The state that the shards report; null when no shard exists.</summary>
    public async Task<RingView?> ObserveAsync(
        RingSession session, RingInputs inputs, RingInputs? old, CancellationToken cancellationToken)
    {
        var exists = await session.ExistsAsync(cancellationToken);
        var shards = inputs.Spec.Shards.Concat(old?.Spec.Shards ?? []).DistinctBy(server => server.Name);
        var known = shards.Where(exists).ToList();
        if (known.Count == 0)
            return null;
        return await session.Serving.LookAsync(known, old?.Spec.Ring, cancellationToken, exists);
    }

    /// <summary>The shards that aren't asked, because they have no pod.</summary>
    public static async Task<List<(string Name, string Why)>> FindMissingAsync(
        RingSession session, RingInputs inputs, CancellationToken cancellationToken)
    {
        var exists = await session.ExistsAsync(cancellationToken);
        var missing = inputs.Spec.Shards.Where(server => !exists(server));
        return [.. missing.Select(server => (server.Name, "there is no such pod"))];
    }

    /// <summary>Carries out the view's steps.</summary>
    public async Task RunAsync(
        Change<RingInputs> change, RingSession session, RingView view, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        using var limit = new TimeLimit(change.TimeoutOr(s_timeout), environment.Time, cancellationToken);
        var done = await session.Serving.RunAsync(view, session.Proxies, new RingMoveOptions
        {
            Mode = ModeOf(inputs),
            Consent = ConsentOf(inputs),
            Replicas = ReplicaCounts(inputs, change.OldInputs),
            ExpectedFingerprint = await FindShownAsync(change, isDrain, cancellationToken),
            Report = line => log.Progress(urn, line),
            Progress = ProgressPace.Throttle<RingMoveProgress>(progress => log.Progress(urn, $"{progress}")),
        }, limit.Token);
        foreach (var outcome in done)
            await log.InfoAsync(urn, $"{inputs.Where}: {Summary(inputs, outcome)}");
    }

    /// <summary>
    /// For a view without steps: throws if the preview showed a move, and the keys of that move haven't moved.
    /// </summary>
    public async Task RefuseSkippedMoveAsync(
        Change<RingInputs> change, RingSession session, RingView view, CancellationToken cancellationToken)
    {
        var previewed = await FindShownAsync(change, isDrain, cancellationToken);
        await session.Serving.RefuseOtherThanShownAsync(view, previewed, cancellationToken);
    }

    /// <summary>
    /// For a move that needs new shards: throws what would stop the move later, while no pod has been created yet. The
    /// preview may have been skipped, or may have run out of time.
    /// </summary>
    public async Task RefuseBeforeNewShardsAsync(
        Change<RingInputs> change, RingSession session, RingView view, CancellationToken cancellationToken)
    {
        if (view.IsInterrupted || ModeOf(change.Inputs) == RingMoveMode.Cache)
            return;
        foreach (var move in view.Steps.OfType<RingChangeStep.Move>())
        {
            var verdict = await CheckAsync(change.Inputs, session, view, move, cancellationToken);
            if (verdict.RefusalsWith(ConsentOf(change.Inputs)) is { IsEmpty: false } refusals)
                throw new DiagnosticException(refusals);
        }
    }

    /// <summary>
    /// Reports the steps that this resource would carry out. Both the Drain and the Topology call this, and each move
    /// is reported by only one of them.
    /// </summary>
    public Task PreviewAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        var old = change.OldInputs;
        return environment.TryAsync(
            Timeouts.Plan,
            async cancellationToken =>
            {
                await using var session = await RingSession.OpenAsync(
                    environment, inputs, old, (old ?? inputs).Access, Timeouts.Preview, cancellationToken);
                if (old is not null)
                    await log.UncheckedAsync(urn, "the state", await FindMissingAsync(session, old, cancellationToken));
                RingView? view = null;
                try
                {
                    view = await ObserveAsync(session, inputs, old, cancellationToken);
                }
                catch (DiagnosticException refused) when (refused is not UnreachableException)
                {
                    // The update may repair the shards before it asks them again.
                    await log.WarnAsync(urn, EffectKind.Data, refused.Message);
                }

                if (view is not null && await MakesMoveAsync(change, view, cancellationToken))
                    await ReportStepsAsync(change, session, view, cancellationToken);
            },
            why => log.UncheckedUnlessNewAsync(change, "its shards", why), cancellationToken);
    }

    /// <summary>
    /// The Drain makes a move that can begin now. The Topology makes a move that needs new shards, and any move if the
    /// Drain isn't updated: after an interrupted scale-out, the Drain's state already has the new shards.
    /// </summary>
    private async Task<bool> MakesMoveAsync(
        Change<RingInputs> change, RingView view, CancellationToken cancellationToken)
    {
        if (isDrain)
            return view.CanBegin;
        return !view.CanBegin || await FindShownAsync(change, ofDrain: true, cancellationToken) is null;
    }

    private async Task ReportStepsAsync(
        Change<RingInputs> change, RingSession session, RingView view, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        if (!view.Steps.IsEmpty)
            await environment.PlanFile.BindAsync(urn, PlanKey(inputs, isDrain), view.Fingerprint, cancellationToken);

        foreach (var step in view.Steps.Where(step => step is not RingChangeStep.Serve))
        {
            var verdict = await CheckAsync(inputs, session, view, step, cancellationToken);
            var consent = ConsentOf(inputs);
            var refusals = verdict.RefusalsWith(consent);
            if (!refusals.IsEmpty && !view.IsInterrupted)
                throw new DiagnosticException(refusals);

            await log.InfoAsync(urn, EffectKind.Data, $"{inputs.Where}: {Describe(inputs, step, verdict)}");
            foreach (var refusal in refusals)
            {
                var cause = $"{refusal.Cause} This may stop the move, which loses no key.".TrimStart();
                var warning = refusal with { Cause = cause, Severity = Severity.Warning };
                await log.WarnAsync(urn, EffectKind.Data, $"{warning}");
            }

            foreach (var loss in verdict.Losses.Where(loss => consent.Refusal(loss) is null))
                await log.WarnAsync(urn, EffectKind.DataLoss, $"{inputs.Where}: up deletes {loss.Loss}");
        }
    }

    private Task<RingVerdict> CheckAsync(
        RingInputs inputs, RingSession session, RingView view, RingChangeStep step, CancellationToken cancellationToken)
    {
        var timing = new RingMoveTiming(IsAfterRollout: !isDrain || !view.CanBegin, inputs.MaxMemory ?? 0);
        return session.CreateCheck(inputs.Where, view).CheckAsync(step, ModeOf(inputs), timing, cancellationToken);
    }

    private static RingMoveMode ModeOf(RingInputs inputs) =>
        inputs.Spec.OnChange == RingChangePolicy.Remap ? RingMoveMode.Cache : RingMoveMode.Exact;

    private static Consent ConsentOf(RingInputs inputs) => new(inputs.AllowDataLoss ?? "", inputs.ChangeId ?? "");

    /// <summary>
    /// The number of replicas that each shard must have. The same update may add or remove replicas before or after the
    /// move, so the smaller of the old and the new number counts.
    /// </summary>
    private static Dictionary<string, int> ReplicaCounts(RingInputs inputs, RingInputs? old) =>
        inputs.Spec.Members.Concat((old ?? inputs).Spec.Members)
            .GroupBy(shard => shard.Key, shard => shard.Value.Length - 1)
            .ToDictionary(counts => counts.Key, counts => counts.Min());

    private Task<string?> FindShownAsync(
        Change<RingInputs> change, bool ofDrain, CancellationToken cancellationToken) =>
        environment.PlanFile.FindShownAsync(change.Urn, PlanKey(change.Inputs, ofDrain), cancellationToken);

    private static string PlanKey(RingInputs inputs, bool ofDrain) =>
        $"{inputs.Id} ring {(ofDrain ? "drain" : "topology")}";

    private static string Describe(RingInputs inputs, RingChangeStep step, RingVerdict verdict)
    {
        if (step is RingChangeStep.GiveUp)
            return "the move that has begun is cancelled: copies are deleted";
        var loss = ModeOf(inputs) == RingMoveMode.Cache ? "\nthese keys are given up (onRingChange: remap)" : "";
        return string.Join('\n', RingPlanText.Lines(verdict.Plan)) + loss;
    }

    private static string Summary(RingInputs inputs, RingMoveOutcome outcome) => outcome.Result switch
    {
        RingMoveResult.Moved => $"{Amounts.Count(outcome.Keys, "key")} "
            + (inputs.Spec.OnChange == RingChangePolicy.Remap ? "given up" : "moved")
            + $" in {Amounts.Time(outcome.Elapsed)}, "
            + $"{Amounts.Count(outcome.ChangedAgain)} of them once more because they changed; "
            + $"writers waited {outcome.Pause.TotalMilliseconds:0} ms",
        _ => "no key had to move; the proxies have the declared ring",
    };
}
