using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Shared;

/// <summary>What counts as a missing answer, and what a check gets in its place.</summary>
internal static class MissingAnswers
{
    /// <summary>
    /// Whether a question got no answer: the other side is unreachable, the API server has failed the request, or a
    /// time limit has ended it. A refusal is an answer, and fails a preview.
    /// </summary>
    public static bool GaveNoAnswer(Exception exception, CancellationToken cancellationToken) =>
        !cancellationToken.IsCancellationRequested
        && (exception.IsUnreachable()
            || exception is KubeException or HttpRequestException or OperationCanceledException);

    /// <summary>Runs a query that a check can do without. A refusal is still thrown.</summary>
    /// <param name="onUnreachable">Receives the reason if there is no answer.</param>
    /// <returns>The answer; the default value if there is none.</returns>
    public static async Task<T?> AskAsync<T>(
        this ProviderEnvironment environment, TimeSpan timeout, Func<CancellationToken, Task<T>> query,
        Func<FailureReason, Task> onUnreachable, CancellationToken cancellationToken)
    {
        using var limit = new AnswerLimit(timeout, environment.Time, cancellationToken);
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

    /// <summary>Runs a query whose failure isn't reported, because another check or the update does that.</summary>
    /// <returns>The answer; the default value if there is none.</returns>
    public static Task<T?> AskAsync<T>(
        this ProviderEnvironment environment, TimeSpan timeout, Func<CancellationToken, Task<T>> query,
        CancellationToken cancellationToken) =>
        environment.AskAsync(timeout, query, _ => Task.CompletedTask, cancellationToken);

    /// <summary>Asks the Kubernetes API without reporting a failure. The time limit includes the login.</summary>
    /// <returns>The answer; the default value if there is none.</returns>
    public static Task<T?> AskAsync<T>(
        this ProviderEnvironment environment, KubernetesSettings settings, TimeSpan timeout,
        Func<IKubeClient, CancellationToken, Task<T>> query, CancellationToken cancellationToken) =>
        environment.AskAsync(
            timeout, async deadline => await query(await environment.OpenKubernetes(settings, deadline), deadline),
            cancellationToken);

    /// <summary>Does something that a preview or a check can do without.</summary>
    /// <param name="onUnreachable">Receives the reason if that wasn't possible.</param>
    public static Task TryAsync(
        this ProviderEnvironment environment, TimeSpan timeout, Func<CancellationToken, Task> act,
        Func<FailureReason, Task> onUnreachable, CancellationToken cancellationToken) =>
        environment.AskAsync(
            timeout,
            async deadline =>
            {
                await act(deadline);
                return true;
            },
            onUnreachable, cancellationToken);

    /// <summary>Does something whose failure for lack of an answer isn't reported.</summary>
    public static Task TryAsync(
        this ProviderEnvironment environment, TimeSpan timeout, Func<CancellationToken, Task> act,
        CancellationToken cancellationToken) =>
        environment.TryAsync(timeout, act, _ => Task.CompletedTask, cancellationToken);

    /// <summary>A new resource causes no warning, because its preview must work without a cluster.</summary>
    public static Task UncheckedUnlessNewAsync<T>(this EngineLog log, Change<T> change, string what, FailureReason why)
        where T : class => change.IsNew ? Task.CompletedTask : log.UncheckedAsync(change.Urn, what, why);

    /// <summary>Calls the agent of a pod. An agent that doesn't answer counts as unavailable.</summary>
    public static async Task<AgentReply> CallAsync(
        this ProviderEnvironment environment, IKubeClient client, V1Pod pod, AgentCall call,
        CancellationToken cancellationToken)
    {
        var why = "";
        var reply = await environment.AskAsync(
            Timeouts.Read, deadline => client.AskAgentAsync(pod, call, deadline),
            reason => Task.FromResult(why = reason.Text), cancellationToken);
        return reply ?? new AgentReply(AgentOutcome.Unavailable, why);
    }
}
