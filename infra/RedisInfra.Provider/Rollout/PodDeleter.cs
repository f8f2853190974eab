using k8s.Models;
using RedisInfra.Admin.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// The only code that restarts pods with data. It asks the servers, and <see cref="PodDeletion"/> decides.
/// </summary>
internal sealed class PodDeleter(ProviderEnvironment environment, IKubeClient client)
{
    /// <inheritdoc cref="PodData.IsLossAllowed"/>
    public bool IsLossAllowed { get; init; }

    /// <summary>Whether the data check has judged the restart of the pod with this UID.</summary>
    public Func<string, bool> IsChecked { get; init; } = _ => false;

    /// <summary>The id of the change that the data check has seen, for the consent code in a refusal.</summary>
    public string Change { get; init; } = "";

    /// <summary>Deletes a pod, unless data would be lost with it.</summary>
    /// <returns>Null if the pod was deleted; otherwise the reason why it stays.</returns>
    public async Task<Diagnostic?> TryDeleteAsync(V1Pod pod, V1StatefulSet set, CancellationToken cancellationToken)
    {
        if (pod.ServerContainer() == ServerContainers.Sentinel)
        {
            await client.DeletePodAsync(pod.Name(), pod.Uid(), cancellationToken);
            return null;
        }

        var verdict = await CheckAsync(pod, set, cancellationToken);
        if (verdict.IsSafe)
            return await TryDeleteAsync(pod, set, verdict, cancellationToken);

        var data = verdict.Data;
        var lacksConsent = PodDeletion.IsAllowed(DurabilityOf(set), data with { IsLossAllowed = true }, []);
        return lacksConsent ? PodDeletion.ConsentRefusal(data, Change) : PodDeletion.Refusal(data);
    }

    /// <summary>Finds out whether the data of a server outlives its pod. Nothing is changed.</summary>
    /// <param name="set">The pod's StatefulSet; null for the Kubernetes Deployment of a standalone server.</param>
    public async Task<Verdict> CheckAsync(V1Pod pod, V1StatefulSet? set, CancellationToken cancellationToken)
    {
        var declared = DurabilityOf(set);
        var data = await ReadAsync(environment, client, pod, cancellationToken) with
        {
            IsLossAllowed = IsLossAllowed && IsChecked(pod.Uid()),
            IsOnlyMember = set is null || set.Spec?.Replicas == 1,
        };
        // Files that the next pod doesn't read can't replace a copy. Without replicas, the data check judges that.
        var movesFiles = set?.Spec?.Template?.Spec is { } next && DataLocation.Differs(next, pod);
        if (movesFiles && data is { IsOnlyMember: false, Server: ServerData.RedisServer })
            data = data with { IsEphemeral = true };
        else if (movesFiles && data.IsOnlyMember && !IsChecked(pod.Uid()))
            data = data.WithFilesLeftBehind();

        var needsCopy = !PodDeletion.IsAllowed(declared, data, []);
        var isSafe = !needsCopy || await HasCopyAsync(declared, data, pod, cancellationToken);
        return new Verdict(data, needsCopy, isSafe);
    }

    /// <summary>
    /// Deletes a pod that was just found to be safe, unless its PVCs or its budget forbid that. A master is only
    /// deleted after it has switched over.
    /// </summary>
    /// <returns>Null if the pod was deleted; otherwise the reason why it stays.</returns>
    public async Task<Diagnostic?> TryDeleteAsync(
        V1Pod pod, V1StatefulSet? set, Verdict verdict, CancellationToken cancellationToken)
    {
        if (!verdict.IsSafe)
            throw new InvalidOperationException($"bug in RedisInfra: it isn't safe to delete {pod.Name()}");

        if (PodDeletion.NeedsSwitchover(verdict.Data, verdict.NeedsCopy))
        {
            // An election can fail in a healthy cluster, so there is a second attempt. Each attempt may pause writes.
            var hasFailedOnce = await TrySwitchOverAsync(pod, cancellationToken) is not null;
            if (hasFailedOnce && await TrySwitchOverAsync(pod, cancellationToken) is { } failure)
                return failure;

            // The switchover may have taken seconds, in which the pod with the copy may have gone.
            verdict = await CheckAsync(pod, set, cancellationToken);
            if (!verdict.IsSafe)
                return PodDeletion.Refusal(verdict.Data);
        }

        // The PVCs are read last, because asking the servers can take seconds.
        if (await VolumeFaults.FindAsync(client, pod, cancellationToken) is [var fault, ..])
            return fault.Refusal(pod.Name());

        // A node drain may be evicting the pod with the copy right now. So evict instead of deleting: the
        // PodDisruptionBudget that covers both pods lets only one of them go.
        if (verdict is { NeedsCopy: true, Data.IsReady: true })
        {
            var isEvicted = await client.TryEvictAsync(pod.Name(), pod.Uid(), cancellationToken);
            return isEvicted ? null : PodDeletion.BudgetRefusal(verdict.Data);
        }

        await client.DeletePodAsync(pod.Name(), pod.Uid(), cancellationToken);
        return null;
    }

    /// <summary>Asks the server in a pod what it holds.</summary>
    public static async Task<PodData> ReadAsync(
        ProviderEnvironment environment, IKubeClient client, V1Pod pod, CancellationToken cancellationToken)
    {
        var server = await AskAsync(environment, client, pod, cancellationToken);
        return new(pod.Name(), PodDiagnosis.IsEphemeral(pod), PodDiagnosis.WasReady(pod), server)
        {
            IsReady = PodDiagnosis.IsReady(pod),
            GracePeriod = PodDiagnosis.GracePeriod(pod),
        };
    }

    /// <returns>Null if the master has become a replica; otherwise the reason why its pod stays.</returns>
    private async Task<Diagnostic?> TrySwitchOverAsync(V1Pod master, CancellationToken cancellationToken)
    {
        var switchover = new AgentSwitchover(
            (_, call, deadline) => environment.CallAsync(client, master, call, deadline), environment.Time);
        try
        {
            await switchover.RunAsync(master.Name(), new(Replica: null), cancellationToken);
            return null;
        }
        catch (TimeoutException failure)
        {
            return RolloutErrors.SwitchoverFailed.At(master.Name(), cause: StoppedException.Explain(failure));
        }
    }

    /// <summary>
    /// Whether other ready pods have a copy of the pod's data. Queries as few pods as possible, beginning with the pods
    /// of the same StatefulSet.
    /// </summary>
    private async Task<bool> HasCopyAsync(
        Durability declared, PodData data, V1Pod pod, CancellationToken cancellationToken)
    {
        var peers = (await ListReadyAsync())
            .Where(peer => peer.Name() != data.Name && peer.ServerContainer() == pod.ServerContainer());
        var batches = peers.GroupBy(peer => StuckPods.SetOf(peer) == StuckPods.SetOf(pod))
            .OrderByDescending(group => group.Key)
            .SelectMany(group => group.Chunk(Concurrently.Limit));
        var answers = new List<(string Uid, ServerData Data)>();
        foreach (var batch in batches)
        {
            answers.AddRange(await Task.WhenAll(batch.Select(AskPeerAsync)));
            // Asking can take seconds, and a pod that somebody has deleted meanwhile still answers.
            var stillReady = (await ListReadyAsync()).Select(peer => peer.Uid()).ToHashSet();
            answers.RemoveAll(answer => !stillReady.Contains(answer.Uid));
            if (PodDeletion.IsAllowed(declared, data, [.. answers.Select(answer => answer.Data)]))
                return true;
        }

        return false;

        async Task<(string Uid, ServerData Data)> AskPeerAsync(V1Pod peer) =>
            (peer.Uid(), await AskAsync(environment, client, peer, cancellationToken));

        async Task<IEnumerable<V1Pod>> ListReadyAsync()
        {
            var sameInstance = $"{CommonLabels.Instance}={pod.GetLabel(CommonLabels.Instance)}";
            var siblings = await client.ListAsync<V1Pod>(sameInstance, cancellationToken);
            return siblings.Where(PodDiagnosis.IsReady);
        }
    }

    private static async Task<ServerData> AskAsync(
        ProviderEnvironment environment, IKubeClient client, V1Pod pod, CancellationToken cancellationToken)
    {
        var container = pod.ServerContainer();
        if (container is not (ServerContainers.Redis or ServerContainers.Zookeeper or ServerContainers.Sentinel))
            return new ServerData.Unreachable(ServerContainers.Missing);
        if (container == ServerContainers.Zookeeper)
            return new ServerData.Zookeeper();
        if (!PodDiagnosis.IsRunning(pod, container))
            return new ServerData.Stopped();
        var reply = await environment.CallAsync(client, pod, new AgentCall.Describe(), cancellationToken);
        var server = ServerData.FromReply(reply);

        // A ready pod has a server, even if the usual port is closed.
        return server is ServerData.Stopped && PodDiagnosis.IsReady(pod)
            ? new ServerData.Unreachable("it refuses the connection") : server;
    }

    private static Durability DurabilityOf(V1StatefulSet? set) =>
        DurabilityAnnotation.Parse(set?.GetAnnotation(DurabilityAnnotation.Key)) ?? Durability.Volume;

    /// <param name="NeedsCopy">Whether the data only outlives the pod if another pod has a copy.</param>
    /// <param name="IsSafe">Whether no copy is needed, or a copy was found.</param>
    internal sealed record Verdict(PodData Data, bool NeedsCopy, bool IsSafe);
}
