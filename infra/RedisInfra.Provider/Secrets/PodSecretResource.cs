using System.Runtime.CompilerServices;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Secrets;

/// <summary>
/// redisinfra:index:PodSecret: a Secret that pods mount and whose changes reach them while they run. A change is
/// several contents, one after the other, and each only when all running pods use the one before.
/// </summary>
internal sealed class PodSecretResource(ProviderEnvironment environment, EngineLog log)
    : Resource<PodSecretInputs>(PodSecretInputs.Schema)
{
    private const string Progress = "running pods get the new users, certificates and settings";

    /// <summary>An exporter reads its password at each liveness probe, every 10 s. It can't confirm that.</summary>
    private static readonly TimeSpan s_exportersReadWithin = TimeSpan.FromSeconds(12);

    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var inputs = Require(OldOf(request.Inputs, request.Outputs));
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        if (await objects.GetAsync(inputs.Secret, cancellationToken) is null)
            return new ReadResponse { Id = "" };
        await new DriftCheck(environment, log).RunAsync(
            request.Urn, token => WatchAsync(inputs, token), cancellationToken);
        return await base.ReadAsync(request, cancellationToken);
    }

    /// <summary>
    /// Finds changes by hand, and a change that failed half way: the engine doesn't know of it when the stack file is
    /// set back.
    /// </summary>
    protected override async IAsyncEnumerable<Drift> WatchAsync(
        PodSecretInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var found = await objects.GetAsync(inputs.Secret, cancellationToken);
        await using var pods = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        yield return found is not null && inputs.Content.IsIn(found)
            ? await new PodLogins(environment, pods, inputs).FindDriftAsync(cancellationToken)
            : Drift.Work;
    }

    protected override async Task PreviewAsync(Change<PodSecretInputs> change, CancellationToken cancellationToken)
    {
        if (change.Old is not { } old || old.Content.Revision == change.Inputs.Content.Revision)
            return;
        await log.InfoAsync(change.Urn, Progress + (old.Content.ClosesConnections(change.Inputs.Content)
            ? ": clients of twemproxy are disconnected once" : ": nothing restarts"));
    }

    protected override Task RunAsync(Change<PodSecretInputs> change, CancellationToken cancellationToken) => ActAsync(
        change.Inputs, "written", async () =>
        {
            var inputs = change.Inputs;
            await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
            await using var pods = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            var logins = new PodLogins(environment, pods, inputs);
            var now = await objects.GetAsync(inputs.Secret, cancellationToken) is { } found
                ? PodSecretContent.Read(found, inputs.Content.Users.Keys)
                : null;
            if (change.Old is null && now?.IsOfSameDeployment(inputs.Content) is false)
            {
                throw new DiagnosticException(new Diagnostic(
                    "RI4643", inputs.Where, "it should be created",
                    "it exists already, with passwords of other servers",
                    "Run up with the state that created it, or choose another name or namespace"));
            }

            await ReportAsync(change, await logins.IntroduceAsync(cancellationToken));
            IEnumerable<PodSecretContent> steps = [inputs.Content];
            if (now is not null)
            {
                await CheckAsync(inputs, logins, now, cancellationToken);
                steps = now.To(inputs.Content).DefaultIfEmpty(inputs.Content);
            }

            foreach (var step in steps)
            {
                await objects.ApplyAsync(inputs.With(step).Marked(change.Urn.ToString()), cancellationToken);
                log.Progress(change.Urn, Progress);
                await ReportAsync(change, await logins.SpreadAsync(step.Revision, cancellationToken));
                if (now?.ChangesExporters(step) is true)
                    await Task.Delay(s_exportersReadWithin, environment.Time, cancellationToken);
                now = step;
            }
        });

    protected override Task RemoveAsync(Urn urn, PodSecretInputs inputs, CancellationToken cancellationToken) =>
        ActAsync(inputs, "deleted", async () =>
        {
            await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
            await objects.DeleteAsync(inputs.Secret, cancellationToken);
        });

    /// <summary>
    /// Has a running server check users and settings before anything is written: with one that Redis refuses, no server
    /// would start any more.
    /// </summary>
    private static async Task CheckAsync(
        PodSecretInputs inputs, PodLogins logins, PodSecretContent now, CancellationToken cancellationToken)
    {
        if (await logins.CheckAsync(now, cancellationToken) is { } refusal)
        {
            throw new DiagnosticException(new Diagnostic(
                "RI4642", inputs.Where, $"Redis refuses {refusal}",
                "servers wouldn't start with it", "Correct it. Nothing was changed"));
        }
    }

    private async Task ReportAsync(Change<PodSecretInputs> change, IEnumerable<PodAnswer> answers)
    {
        foreach (var (pod, code, said) in answers)
        {
            if (code == PodAnswer.Refused)
            {
                throw new DiagnosticException(new Diagnostic(
                    "RI4642", change.Inputs.Where, $"{pod} refuses new users, certificates or settings: {said}",
                    "it keeps the old ones", "Correct them and run up again"));
            }

            await log.WarnAsync(change.Urn, new Diagnostic(
                "RI4641", change.Inputs.Where, $"{pod} hasn't confirmed new users, certificates or settings: {said}",
                "it takes them by itself as soon as it works", "Look at the pod", Severity.Warning).ToString());
        }
    }

    private static async Task ActAsync(PodSecretInputs inputs, string verb, Func<Task> act)
    {
        try
        {
            await act();
        }
        catch (Exception exception) when (exception is KubeException or IOException)
        {
            throw new DiagnosticException(new Diagnostic(
                "RI4640", inputs.Where, $"it should be {verb}", $"that failed: {exception.Message.TrimEnd('.')}",
                "Check that its namespace exists and that you have the right to do this, then run up again"));
        }
    }
}
