using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>The provider's environment, which tests replace.</summary>
/// <param name="Time">The clock.</param>
/// <param name="OpenKubernetes">Opens the Kubernetes API.</param>
/// <param name="EngineGone">Cancelled when the engine has ended.</param>
internal sealed record ProviderEnvironment(
    TimeProvider Time,
    Func<KubernetesSettings, CancellationToken, Task<IKubernetesPods>> OpenKubernetes, CancellationToken EngineGone)
{
    /// <summary>Opens the Kubernetes API for objects of any kind.</summary>
    public Func<KubernetesSettings, CancellationToken, Task<IKubernetesObjects>> OpenObjects { get; init; } =
        KubernetesObjects.OpenAsync;

    /// <summary>Opens the Kubernetes API for work in several namespaces.</summary>
    public Func<KubernetesSettings, CancellationToken, Task<KubeClient>> OpenClient { get; init; } =
        (settings, cancellationToken) => KubeClient.ShareAsync(settings.Target, cancellationToken);

    /// <summary>Reads the identity of a cluster; null in tests whose clusters are fakes without one.</summary>
    public Func<KubeTarget, CancellationToken, Task<ClusterIdentity>>? ReadIdentity { get; init; }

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

    /// <summary>A deployment, as the records in its data folders name it.</summary>
    public async Task<FolderOwner> ReadOwnerAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var cluster = ReadIdentity is null ? null : (await ReadIdentity(settings.Target, cancellationToken)).Uid;
        return new FolderOwner(cluster ?? "", settings.Namespace, settings.Deployment ?? "");
    }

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
        new(TimeProvider.System, KubernetesPods.OpenAsync, engineGone)
        {
            PlanFile = new(
                Variable(SavedPlan.SaveVariable) ?? DefaultPlanPath.Prepare(), Variable(SavedPlan.FollowVariable)),
            IgnoresFill = Variable(FillSwitch.Variable) is not null,
            AcceptsAnyVersion = Variable(ProviderRelease.AnyVersionVariable) is not null,
            HoldsRoles = true,
            ReadIdentity = async (target, cancellationToken) =>
            {
                await using var client = await KubeClient.ShareAsync(target, cancellationToken);
                return await client.IdentityAsync(cancellationToken);
            },
        };

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
