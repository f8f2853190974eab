using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Admin.Takeover;
using RedisInfra.Components;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>A declared takeover, which its check and its import carry out in parts.</summary>
internal sealed class TakeoverInputs(Inputs<TakeoverSpec> inputs)
{
    public KubernetesSettings Kubernetes => inputs.Kubernetes;

    public AliasRoutes Routes => inputs.Spec.Routes;

    public TakeoverRequest Request => inputs.Spec.Request;

    /// <summary>The password of the source; null or empty for none.</summary>
    public string? Password => inputs.Find<string>(nameof(DataImport.Args.Password));

    /// <summary>The password of the source's Sentinels; null or empty for none.</summary>
    public string? SentinelPassword => inputs.Find<string>(nameof(DataImport.Args.SentinelPassword));

    /// <summary>The declared passwords of the deployment's default user.</summary>
    public IReadOnlyList<string> OwnPasswords => inputs.Find<string[]>(nameof(DataImport.Args.OwnPasswords)) ?? [];

    /// <summary>The passwords of the deployment's Sentinels. By default, they are those of its servers.</summary>
    public IReadOnlyList<string> OwnSentinelPasswords =>
        inputs.Find<string[]>(nameof(DataImport.Args.OwnSentinelPasswords)) is [_, ..] own ? own : OwnPasswords;

    /// <summary>Does a part of the takeover. It stops when the engine ends.</summary>
    public async Task RunAsync(
        ProviderEnvironment environment, EngineLog log, Urn? urn, Func<TakeoverRun, CancellationToken, Task> act,
        CancellationToken token)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(token, environment.EngineGone);
        await using var client = await environment.OpenClient(Kubernetes, either.Token);
        var run = new TakeoverRun(new KubernetesSite(client, this, environment.Time), Request, environment.Time)
        {
            Report = urn is { } at ? ProgressPace.Throttle<string>(text => log.Progress(at, text)) : _ => { },
            Warn = warning => urn is { } own ? log.WarnAsync(own, $"{warning}") : Task.CompletedTask,
        };
        await act(run, either.Token);
    }

    /// <summary>Both steps have work until the switch is done, so each update repeats a rehearsal.</summary>
    public async IAsyncEnumerable<Drift> WatchAsync(
        ProviderEnvironment environment, EngineLog log, [EnumeratorCancellation] CancellationToken token)
    {
        var hasWork = false;
        await RunAsync(environment, log, null, async (run, limit) => hasWork = await run.HasWorkAsync(limit), token);
        yield return hasWork ? Drift.Work : Drift.None;
    }
}
