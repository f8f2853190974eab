using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>The provider's environment, which tests replace.</summary>
/// <param name="Time">The clock.</param>
/// <param name="OpenKubernetes">Opens the Kubernetes API. Clients are shared, so nobody disposes of them.</param>
/// <param name="EngineGone">Cancelled when the engine has ended.</param>
internal sealed record ProviderEnvironment(
    TimeProvider Time,
    Func<KubernetesSettings, CancellationToken, Task<IKubeClient>> OpenKubernetes, CancellationToken EngineGone)
{
    /// <summary>Whether updates hold the roles of a cluster's members in the background; false in most tests.</summary>
    public bool HoldsRoles { get; init; }

    /// <summary>The file in which plans travel from a preview to an update.</summary>
    public PlanFile PlanFile { get; init; } = new();

    /// <summary>Whether an uneven fill causes no update, also with a balance by bytes.</summary>
    public bool IgnoresFill { get; init; }

    /// <summary>Whether the provider also serves an engine that asks for another version.</summary>
    public bool AcceptsAnyVersion { get; init; }

    /// <summary>The pods of workloads whose template was edited by hand.</summary>
    public RevertedPods RevertedPods { get; } = new();

    /// <summary>Runs a query that a check can do without. A refusal is still thrown.</summary>
    /// <param name="onUnreachable">Receives the reason if there is no answer.</param>
    /// <returns>The answer; the default value if there is none.</returns>
    public async Task<T?> AskAsync<T>(
        TimeSpan timeout, Func<CancellationToken, Task<T>> query, Func<FailureReason, Task> onUnreachable,
        CancellationToken cancellationToken)
    {
        using var limit = new TimeLimit(timeout, Time, cancellationToken);
        try
        {
            return await query(limit.Token);
        }
        catch (Exception exception) when (GaveNoAnswer(exception, cancellationToken))
        {
            var reason = limit.HasExpired
                ? new FailureReason($"it gave no answer within {timeout.TotalSeconds} s")
                : FailureReason.From(exception);
            await onUnreachable(reason);
            return default;
        }
    }

    /// <summary>Does something that a preview or a check can do without.</summary>
    /// <param name="onUnreachable">Receives the reason if that wasn't possible.</param>
    public Task TryAsync(
        TimeSpan timeout, Func<CancellationToken, Task> act, Func<FailureReason, Task> onUnreachable,
        CancellationToken cancellationToken) =>
        AskAsync(
            timeout,
            async deadline =>
            {
                await act(deadline);
                return true;
            },
            onUnreachable, cancellationToken);

    /// <summary>
    /// Whether a question got no answer: the other side is unreachable, the API server has failed the request, or a
    /// time limit has ended it. A refusal is an answer, and fails a preview.
    /// </summary>
    public static bool GaveNoAnswer(Exception exception, CancellationToken cancellationToken) =>
        !cancellationToken.IsCancellationRequested
        && (exception.IsUnreachable()
            || exception is KubeException or HttpRequestException or OperationCanceledException);

    /// <summary>The environment of this machine.</summary>
    public static ProviderEnvironment System(CancellationToken engineGone) =>
        new(TimeProvider.System, OpenSharedAsync, engineGone)
        {
            PlanFile = new(
                Variable(SavedPlan.SaveVariable) ?? DefaultPlanPath.Prepare(), Variable(SavedPlan.FollowVariable)),
            IgnoresFill = Variable(FillSwitch.Variable) is not null,
            AcceptsAnyVersion = Variable(ProviderRelease.AnyVersionVariable) is not null,
            HoldsRoles = true,
        };

    public static async Task<IKubeClient> OpenSharedAsync(
        KubernetesSettings settings, CancellationToken cancellationToken) =>
        await KubeClient.ShareAsync(settings.Target, cancellationToken);

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
