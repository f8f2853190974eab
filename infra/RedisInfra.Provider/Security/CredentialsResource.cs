using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Security;

/// <summary>
/// redisinfra:index:Credentials: a Secret that pods mount and whose changes reach them while they run. A change is
/// written in several steps, and each step only after all running pods have confirmed the previous step.
/// </summary>
internal sealed class CredentialsResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Credentials, CredentialsSpec>
{
    private const string Progress = "running pods get the new users, certificates and settings";

    private const string Lockout =
        "These pods may still run, and new passwords or another CA between the pods would lock them out.";

    private const string LateArrival =
        "These pods keep their old users, certificates and settings until their node is back, and then get the new "
        + "ones by themselves.";

    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var inputs = Require(request.Inputs);
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        if (await client.GetAsync(inputs.Secret, cancellationToken) is null)
            return new ReadResponse { Id = "" };
        await ReportManualChangesAsync(request.Urn, client, inputs, cancellationToken);
        // A pod that doesn't answer must not stop the refresh, which may find the missing object that broke it.
        return await base.ReadAsync(request, cancellationToken);
    }

    /// <summary>
    /// Finds manual changes, and a change that failed halfway. The engine doesn't see such a change once the stack file
    /// is rolled back.
    /// </summary>
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<CredentialsSpec> inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var found = await client.GetAsync(inputs.Secret, cancellationToken);
        if (found is null || !inputs.Content.IsIn(found) || WrittenContent.IsEdited(found))
            return true;
        return await ReportManualChangesAsync(request.Urn, client, inputs, cancellationToken);
    }

    /// <returns>Whether an update has to revert a change, or to ask a server again.</returns>
    private async Task<bool> ReportManualChangesAsync(
        Urn urn, IKubeClient client, SpecInputs<CredentialsSpec> inputs, CancellationToken cancellationToken)
    {
        var answers = await new CredentialRotation(environment, client, inputs).FindDriftAsync(cancellationToken);
        var drift = ServerDrift.From(answers);
        await log.DriftAsync(urn, drift.Warnings);
        await WarnOfUnansweredAsync(urn, answers);
        return drift.HasWork;
    }

    protected override async Task PreviewAsync(
        Change<SpecInputs<CredentialsSpec>> change, CancellationToken cancellationToken)
    {
        if (change.OldInputs is not { } old || old.Content.Revision == change.Inputs.Content.Revision)
            return;
        if (old.Content.NeedsAllPods(change.Inputs.Content))
            await PreviewAbsentPodsAsync(change, cancellationToken);
        var closesConnections = old.Content.ClosesConnections(change.Inputs.Content);
        var effect = closesConnections ? "clients of twemproxy are disconnected once" : "nothing restarts";
        await log.InfoAsync(change.Urn, $"{Progress}: {effect}");
        await WarnOfLockoutsAsync(change.Urn, change.Inputs.Bag, old.Bag);
    }

    protected override Task PreviewUnknownUpdateAsync(Urn urn, PropertyBag bag, PropertyBag oldBag) =>
        WarnOfLockoutsAsync(urn, bag, oldBag);

    private async Task WarnOfLockoutsAsync(Urn urn, PropertyBag bag, PropertyBag oldBag)
    {
        foreach (var effect in Lockouts.Between(oldBag, bag))
            await log.WarnAsync(urn, EffectKind.Lockout, effect);
    }

    protected override Task RunAsync(
        Change<SpecInputs<CredentialsSpec>> change, CancellationToken cancellationToken) => ActAsync(
        change.Inputs, "written", async () =>
        {
            var inputs = change.Inputs;
            var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            var credentials = new CredentialRotation(environment, client, inputs);
            var current = await ReadContentAsync(client, inputs, cancellationToken);
            if (change.OldInputs is null && current?.IsOfSameDeployment(inputs.Content) is false)
            {
                throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
                    inputs.Where, "The Secret already exists, with the passwords of other servers.",
                    remedy: "Run up with the state that created it, or choose another name or namespace."));
            }

            if (current is not null)
            {
                await CheckAsync(inputs, credentials, current, cancellationToken);
                RefuseLockout(change, current, credentials.Absent);
            }

            List<CredentialFiles> steps = [.. current?.StepsTo(inputs.Content) ?? [inputs.Content]];
            var revision = inputs.Content.Revision;
            var isUnchanged = current?.Revision == revision && change.OldInputs?.Content.Revision == revision;
            foreach (var (index, step) in steps.Index())
            {
                var manifest = KubeObjectRef.WithOwner(inputs.With(step), change.Urn);
                await client.WriteAsync(manifest, inputs.Kubernetes, cancellationToken);
                log.Progress(change.Urn, Progress);
                var failed = await credentials.SpreadAsync(step.Revision, isUnchanged, cancellationToken);
                await RequireConfirmationAsync(change, failed, index + 1, steps.Count);
                var hasNextStep = index + 1 < steps.Count;
                if (hasNextStep && credentials.Absent.Count > 0 && NeedsAllPods(change, current))
                {
                    var state = $"Step {index + 1} of {steps.Count} is written, with all settings. {Lockout}";
                    throw new DiagnosticException(credentials.Absent.Stop(inputs.Where, state));
                }
            }

            if (credentials.Absent.Count > 0)
                await log.WarnAsync(change.Urn, credentials.Absent.Warning(inputs.Where, LateArrival).ToString());
        });

    protected override Task RemoveAsync(
        Urn urn, SpecInputs<CredentialsSpec> inputs, CancellationToken cancellationToken) =>
        ActAsync(inputs, "deleted", async () =>
        {
            var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            await client.DeleteAsync(inputs.Secret, cancellationToken);
        });

    private static async Task<CredentialFiles?> ReadContentAsync(
        IKubeClient client, SpecInputs<CredentialsSpec> inputs, CancellationToken cancellationToken)
    {
        var secret = await client.GetAsync(inputs.Secret, cancellationToken);
        return secret is null ? null : CredentialFiles.Read(secret, inputs.Content.Users.Keys);
    }

    /// <summary>The Preflight reports an unreachable cluster, and the update repeats this check.</summary>
    private Task PreviewAbsentPodsAsync(
        Change<SpecInputs<CredentialsSpec>> change, CancellationToken cancellationToken) =>
        environment.TryAsync(
            Timeouts.Plan,
            async deadline =>
            {
                var inputs = change.Inputs;
                var client = await environment.OpenKubernetes(inputs.Kubernetes, deadline);
                var credentials = new CredentialRotation(environment, client, inputs);
                await credentials.RunningAsync(deadline);
                if (credentials.Absent.Count == 0)
                    return;

                RefuseLockout(change, await ReadContentAsync(client, inputs, deadline), credentials.Absent);
                var consequence = $"{Lockout} So up only applies the settings, and then stops.";
                await log.WarnAsync(change.Urn, credentials.Absent.Warning(inputs.Where, consequence).ToString());
            },
            cancellationToken);

    /// <summary>
    /// Refuses to begin a change that would lock absent pods out. A change that has already begun may repeat its first
    /// step, which locks nobody out, and which applies the settings.
    /// </summary>
    private static void RefuseLockout(
        Change<SpecInputs<CredentialsSpec>> change, CredentialFiles? current, IReadOnlyList<AbsentPod> absent)
    {
        var hasNotBegun = current?.Revision == change.OldInputs?.Content.Revision;
        if (absent.Count > 0 && hasNotBegun && NeedsAllPods(change, current))
            throw new DiagnosticException(absent.Refusal(change.Inputs.Where, Lockout));
    }

    /// <summary>After an interrupted change, an absent pod may have the old content or the current content.</summary>
    private static bool NeedsAllPods(Change<SpecInputs<CredentialsSpec>> change, CredentialFiles? current)
    {
        CredentialFiles?[] earlier = [current, change.OldInputs?.Content];
        return earlier.OfType<CredentialFiles>().Any(content => content.NeedsAllPods(change.Inputs.Content));
    }

    /// <summary>
    /// Has a running server check users and settings before anything is written: with a rule that Redis refuses, no
    /// server would start any more.
    /// </summary>
    private static async Task CheckAsync(
        SpecInputs<CredentialsSpec> inputs, CredentialRotation credentials, CredentialFiles current,
        CancellationToken cancellationToken)
    {
        if (await credentials.CheckAsync(current, cancellationToken) is not { } answer)
            return;
        if (answer.IsRefused)
        {
            throw new DiagnosticException(SecurityErrors.ChangeRejected.At(
                inputs.Where, $"Redis refuses {answer.Why.TrimEnd('.')}.",
                cause: "Servers wouldn't start with that.",
                remedy: "Nothing was changed. Correct it, and run up again."));
        }

        throw new DiagnosticException(SecurityErrors.ChangeNotConfirmed.At(
            inputs.Where, $"No running server could check the new rules and settings ({answer.Pod}: {answer.Why}).",
            remedy: "Nothing was changed. Find out why, and run up again."));
    }

    /// <summary>
    /// Throws if pods haven't confirmed a step. Unready pods are tolerated if the declared content is the same as in
    /// the last successful update: this resource comes before the workloads, whose update may repair those pods.
    /// </summary>
    private async Task RequireConfirmationAsync(
        Change<SpecInputs<CredentialsSpec>> change, IReadOnlyList<PodAnswer> failed, int step, int steps)
    {
        var isDeclaredAsBefore = change.OldInputs?.Content.Revision == change.Inputs.Content.Revision;
        // The first step of a rollback still contains what the pod has refused, so a refusal is expected there.
        var mayRefuse = isDeclaredAsBefore && step == 1 && steps > 1;
        if (!mayRefuse && failed.FirstOrDefault(answer => answer.IsRefused) is { } refusal)
        {
            throw new DiagnosticException(SecurityErrors.ChangeRejected.At(
                change.Inputs.Where,
                $"{refusal.Pod} refuses the new users, certificates or settings, and keeps the old ones: "
                + $"{refusal.Why.TrimEnd('.')}."));
        }

        var unreachable = failed.Where(answer => !answer.IsRefused).ToList();
        if (unreachable.All(answer => isDeclaredAsBefore && !answer.IsReady))
        {
            await WarnOfUnansweredAsync(change.Urn, unreachable);
            return;
        }

        var who = Amounts.List(unreachable.Select(answer => answer.Pod));
        var left = step < steps ? "Servers still accept the old passwords"
            : $"{who} may still use the old passwords, rules and settings";
        throw new DiagnosticException(SecurityErrors.ChangeNotConfirmed.At(
            change.Inputs.Where,
            $"{who} didn't confirm the users, certificates and settings ({unreachable[0].Why}). Step {step} of "
            + $"{steps} is written, and the other pods use it. {left}.",
            remedy: isDeclaredAsBefore ? "Find out why. Running up again continues." : null));
    }

    private static async Task ActAsync(SpecInputs<CredentialsSpec> inputs, string verb, Func<Task> act)
    {
        try
        {
            await act();
        }
        catch (Exception exception) when (exception is KubeException or IOException)
        {
            throw new DiagnosticException(KubernetesErrors.RequestFailed.At(
                inputs.Where, $"The Secret couldn't be {verb}: {exception.Message.TrimEnd('.')}."));
        }
    }

    private Task WarnOfUnansweredAsync(Urn urn, IEnumerable<PodAnswer> answers) => log.UncheckedAsync(
        urn, "the users and settings",
        answers.Where(answer => !answer.IsDone).Select(answer => (answer.Pod, answer.Why)));
}
