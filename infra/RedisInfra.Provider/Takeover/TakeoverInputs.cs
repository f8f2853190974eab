using Pulumi;
using RedisInfra.Admin.Takeover;
using RedisInfra.Components;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Takeover;

/// <summary>A declared takeover. Its DataImportCheck and its DataImport each carry out a part of it.</summary>
internal sealed class TakeoverInputs(SpecInputs<TakeoverSpec> inputs)
{
    public KubernetesSettings Kubernetes => inputs.Kubernetes;

    public AliasRoutes Routes => inputs.Spec.Routes;

    public TakeoverRequest Request => inputs.Spec.Request;

    /// <summary>The password of the source; null or empty for none.</summary>
    public string? Password => inputs.Find<string>(nameof(DataImport.Args.Password));

    /// <summary>The password of the source's Sentinels; null or empty for none.</summary>
    public string? SentinelPassword => inputs.Find<string>(nameof(DataImport.Args.SentinelPassword));

    /// <summary>The passwords of a user, beginning with the current one. That is empty if it is generated.</summary>
    public string[] PasswordsOf(DeclaredLogin login) =>
        inputs.Require<Dictionary<string, string>>(nameof(DataImport.Args.OwnPasswords))[login.Key].Split(' ');

    /// <summary>Does a part of the takeover.</summary>
    /// <param name="urn">The resource that gets the messages; null to report nothing.</param>
    public async Task RunAsync(
        ProviderEnvironment environment, EngineLog log, Urn? urn, Func<TakeoverRun, CancellationToken, Task> act,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(Kubernetes, cancellationToken);
        var site = new KubernetesSite(client, this, environment.Time) { CallAgent = client.Agents(environment) };
        var run = new TakeoverRun(site, Request, environment.Time)
        {
            Report = urn is { } shown ? ProgressPace.Throttle<string>(text => log.Progress(shown, text)) : _ => { },
            Warn = warning => urn is { } resource ? log.WarnAsync(resource, $"{warning}") : Task.CompletedTask,
        };
        await act(run, cancellationToken);
    }

    /// <summary>
    /// Does a part of the takeover in a preview or an update. The inputs also describe the target, so a repair such as
    /// more memory gets here, too. An unreadable record only blocks a step that is new, or has another source or mode.
    /// </summary>
    public async Task ApplyAsync(
        ProviderEnvironment environment, EngineLog log, Change<TakeoverInputs> change,
        Func<TakeoverRun, CancellationToken, Task> act, CancellationToken cancellationToken)
    {
        var isSameTakeover = change.OldInputs?.Request is { } old
            && old.Source == Request.Source
            && old.Rehearse == Request.Rehearse;
        try
        {
            await RunAsync(environment, log, change.Urn, act, cancellationToken);
        }
        catch (DiagnosticException failure) when (isSameTakeover && failure.Has(SharedErrors.RecordUnusable))
        {
            await log.UncheckedAsync(change.Urn, "the takeover", FailureReason.From(failure));
        }
    }

    /// <summary>
    /// Both the DataImportCheck and the DataImport need an update until the switch is done, so each update repeats a
    /// rehearsal.
    /// </summary>
    public async Task<bool> IsUnfinishedAsync(
        ProviderEnvironment environment, EngineLog log, Urn urn, CancellationToken cancellationToken)
    {
        TakeoverProgress? progress = null;
        try
        {
            await RunAsync(
                environment, log, null, async (run, deadline) => progress = await run.ReadProgressAsync(deadline),
                cancellationToken);
        }
        catch (DiagnosticException failure) when (failure.Has(SharedErrors.RecordUnusable))
        {
            // Only the steps of the takeover need the record, so other changes and repairs go ahead.
            await log.UncheckedAsync(urn, "the takeover", FailureReason.From(failure));
        }

        return progress?.Work is not null;
    }
}
