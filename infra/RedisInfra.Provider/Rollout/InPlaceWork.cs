using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Gives running pods the templates that <see cref="InPlaceRules"/> allows. A pod is resized first, then its server
/// gets the budget, and only then the pod gets its new revision. So an interrupted update finds it again.
/// </summary>
internal sealed class InPlaceWork(
    ProviderEnvironment environment, EngineLog log, RolloutPods pods, Change<SpecInputs<RolloutSpec>> change)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>A pod that is ending may make room, and a refusal may still be about an earlier request.</summary>
    private static readonly TimeSpan s_roomTimeout = TimeSpan.FromSeconds(15);

    private static readonly ApplyOptions s_resize = new() { Subresource = PodResize.Subresource };

    /// <summary>For each pod whose resize was requested: null, or why the API server has refused it.</summary>
    private readonly Dictionary<string, string?> _answers = [];

    /// <exception cref="DiagnosticException">RI4679: a pod hasn't got its new size.</exception>
    public async Task RunAsync(RolloutObservation observed, CancellationToken cancellationToken)
    {
        observed = await ResizeAsync(observed, cancellationToken);
        var ungranted = observed.Ungranted.ToList();
        foreach (var resize in ungranted.Where(resize => resize.Refusal is not null))
            await WithdrawAsync(resize, cancellationToken);

        var ready = observed.ReadyForTemplate.ToList();
        await Concurrently.ForEachAsync(ready, update => FinishAsync(update, cancellationToken));
        var grown = ready.Count(update => update.Grows);
        if (grown > 0)
            await log.InfoAsync(change.Urn, $"{Amounts.Count(grown, "pod")} grown in place");
        if (ungranted is not [var first, ..])
            return;

        var reason = _answers.GetValueOrDefault(first.Pod.Name()) ?? first.Refusal ?? "its kubelet takes too long";
        var names = Amounts.List(ungranted.Select(resize => resize.Pod.Name()), RolloutWork.MaxPodsInPlan);
        throw new DiagnosticException(RolloutErrors.CannotGrow.At(
            change.Inputs.Spec.Deployment, $"{names} can't grow in place: {reason.TrimEnd('.')}.",
            cause: "The servers keep serving, but a pod that is replaced needs a node with room for the new size."));
    }

    /// <summary>Asks for the new sizes, and waits until each request is granted or refused.</summary>
    private async Task<RolloutObservation> ResizeAsync(RolloutObservation observed, CancellationToken cancellationToken)
    {
        _answers.Clear();
        var timeout = change.TimeoutOr(ReadinessOptions.DefaultTimeout);
        var wait = new Wait("pods to grow", timeout, s_pollInterval, environment.Time);
        while (observed.Ungranted.Where(MayBeGranted).ToList() is [var first, ..] open)
        {
            log.Progress(change.Urn, $"{first.Pod.Name()} grows in place");
            foreach (var resize in open.Where(resize => !_answers.ContainsKey(resize.Pod.Name())))
                _answers[resize.Pod.Name()] = await TryResizeAsync(resize, resize.Request, cancellationToken);
            if (!await wait.TryPauseAsync(cancellationToken))
                break;
            observed = await pods.ObserveAsync(cancellationToken);
        }

        return observed;

        bool MayBeGranted(PodResize resize) => _answers.GetValueOrDefault(resize.Pod.Name()) is null
            && (resize.Refusal is null || wait.Elapsed < s_roomTimeout);
    }

    /// <summary>The patch fails if the pod has changed meanwhile, because it may have grown after all.</summary>
    private Task WithdrawAsync(PodResize resize, CancellationToken cancellationToken)
    {
        var patch = resize.Withdrawal;
        patch["metadata"]!["resourceVersion"] = resize.Pod.ResourceVersion();
        return TryResizeAsync(resize, patch, cancellationToken);
    }

    /// <returns>Null, or the reason why the API server has refused the patch.</returns>
    private async Task<string?> TryResizeAsync(PodResize resize, JsonObject patch, CancellationToken cancellationToken)
    {
        try
        {
            await pods.Client.PatchAsync("v1", Kinds.Pod, null, resize.Pod.Name(), patch, s_resize, cancellationToken);
            return null;
        }
        catch (KubeException refusal) when (!refusal.IsUnavailable)
        {
            return refusal.Message;
        }
    }

    private async Task FinishAsync(InPlaceUpdate update, CancellationToken cancellationToken)
    {
        var pod = update.Pod;
        if (update.NewBudget is { } budget)
        {
            var call = new AgentCall.GrowMemory(budget);
            var reply = await environment.CallAsync(pods.Client, pod, call, cancellationToken);
            if (reply.Outcome != AgentOutcome.Done)
                throw new IOException($"{pod.Name()} has grown, but not its maxmemory: {reply.Message}. Run up again");
        }

        await pods.Client.PatchIfExistsAsync(Kinds.Pod, null, pod.Name(), update.Patch, null, cancellationToken);
    }
}

/// <summary>A pod that gets the template of its StatefulSet without a restart. Pure.</summary>
/// <param name="Current">The template that the pod has.</param>
/// <param name="Next">The template of the StatefulSet.</param>
internal sealed record InPlaceUpdate(V1Pod Pod, V1StatefulSet Set, JsonNode Current, JsonNode Next)
{
    public bool Grows => InPlaceRules.OfResources(Current, Next) == TemplateChange.Growth;

    public PodResize Resize => new(Pod, Next);

    /// <summary>Null if the budget stays.</summary>
    public string? NewBudget =>
        InPlaceRules.BudgetOf(Next) == InPlaceRules.BudgetOf(Current) ? null : InPlaceRules.BudgetOf(Next);

    /// <summary>The patch with the changed labels and annotations, and the new revision.</summary>
    public JsonObject Patch
    {
        get
        {
            var labels = Changes("labels");
            labels[StuckPods.RevisionLabel] = StuckPods.RevisionOf(Set);
            var patch = MergePatch.Annotations(Changes("annotations"));
            patch["metadata"]!["labels"] = labels;
            patch["metadata"]!["uid"] = Pod.Uid();
            return patch;
        }
    }

    /// <summary>An unchanged value is left out, because something may have changed it on the running pod.</summary>
    private JsonObject Changes(string name)
    {
        var current = Current["metadata"]?[name] as JsonObject ?? [];
        var changes = MergePatch.Between(current, Next["metadata"]?[name] as JsonObject ?? []);
        foreach (var (key, _) in current.Where(entry => JsonNode.DeepEquals(entry.Value, changes[entry.Key])))
            changes.Remove(key);
        return changes;
    }
}
