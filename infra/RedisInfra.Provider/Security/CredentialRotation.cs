using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Security;

/// <summary>
/// Gives the users and passwords of a Secret to the running pods that mount it, all at the same time. Pods that
/// start read the Secret by themselves, and so do the pods of a node that returns.
/// </summary>
internal sealed class CredentialRotation(
    ProviderEnvironment environment, IKubeClient client, SpecInputs<CredentialsSpec> inputs)
{
    /// <summary>The time limit for the pods. A kubelet may take almost two minutes to write a new Secret.</summary>
    private static readonly TimeSpan s_podTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The time limit for one call.</summary>
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>A server that is just starting may have read the old files, so it gets this time to answer.</summary>
    private static readonly TimeSpan s_startTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Pods that didn't answer in time. They aren't waited for again.</summary>
    private readonly HashSet<string> _unreachable = [];

    /// <summary>The pods that may run with an older content because of their nodes, as last observed.</summary>
    public IReadOnlyList<AbsentPod> Absent { get; private set; } = [];

    /// <summary>Asks running servers whether they accept the users and settings that have changed.</summary>
    /// <param name="current">The current content of the Secret.</param>
    /// <returns>A refusal, or the failure of a ready server if no server answers; otherwise null.</returns>
    public async Task<PodAnswer?> CheckAsync(CredentialFiles current, CancellationToken cancellationToken)
    {
        var running = await RunningAsync(cancellationToken);
        foreach (var (file, lines) in inputs.Content.Users)
        {
            var rules = AclLines.NewRules(current.Users.GetValueOrDefault(file, ""), lines);
            if (rules == "")
                continue;
            var isForSentinels = file.StartsWith("sentinel", StringComparison.Ordinal);
            var container = isForSentinels ? ServerContainers.Sentinel : ServerContainers.Redis;
            var servers = running.Where(pod => pod.ServerContainer() == container);
            if (await FindRefusalAsync(servers, new AgentCall.CheckUsers(rules), cancellationToken) is { } refusal)
            {
                if (!refusal.IsRefused)
                    return refusal;
                return refusal with { Reply = refusal.Reply with { Message = $"user {refusal.Why}" } };
            }
        }

        foreach (var (file, lines) in inputs.Content.Files.Where(file => CredentialFiles.IsSettings(file.Key)))
        {
            var old = current.Files.GetValueOrDefault(file, "").Split('\n');
            var changed = string.Join('\n', lines.Split('\n').Except(old));
            if (changed == "")
                continue;
            var servers = running.Where(pod => pod.ServerContainer() == ServerContainers.Redis);
            if (await FindRefusalAsync(servers, new AgentCall.CheckSettings(changed), cancellationToken) is { } refusal)
                return refusal;
        }

        return null;
    }

    private async Task<PodAnswer?> FindRefusalAsync(
        IEnumerable<V1Pod> servers, AgentCall check, CancellationToken cancellationToken)
    {
        PodAnswer? unanswered = null;
        foreach (var pod in servers)
        {
            var answer = await CallAsync(pod, check, cancellationToken);
            if (answer.IsDone)
                return null;
            if (answer.IsRefused)
                return answer;
            if (answer.IsReady)
                unanswered = answer;
        }

        return unanswered;
    }

    /// <summary>Asks running servers once which users and settings were changed by hand.</summary>
    public async Task<IReadOnlyList<PodAnswer>> FindDriftAsync(CancellationToken cancellationToken)
    {
        var running = await RunningAsync(cancellationToken);
        var servers = running
            .Where(pod => pod.ServerContainer() is ServerContainers.Redis or ServerContainers.Sentinel or "");
        return await Concurrently.SelectAsync(
            servers, pod => CallAsync(pod, new AgentCall.FindDrift(), cancellationToken));
    }

    /// <summary>Waits until each pod either uses a revision of the Secret or has no running server.</summary>
    /// <param name="revision">The revision of the Secret's content.</param>
    /// <param name="isUnchanged">
    /// Whether the Secret had this content before. Pods that aren't ready then get little time, because the update of
    /// their workload comes next, and may be the rollback that repairs them.
    /// </param>
    /// <returns>The answers of the pods that haven't confirmed the revision.</returns>
    public async Task<IReadOnlyList<PodAnswer>> SpreadAsync(
        string revision, bool isUnchanged, CancellationToken cancellationToken)
    {
        var failed = new List<PodAnswer>();
        var pending = await RunningAsync(cancellationToken);
        var wait = new Wait($"the pods to use the revision {revision}", s_podTimeout, s_pollInterval, environment.Time);
        while (pending.Count > 0)
        {
            var hadTimeToStart = wait.Elapsed > s_startTimeout;
            var answers = await Concurrently.SelectAsync(
                pending, pod => CallAsync(pod, new AgentCall.Reload(revision), cancellationToken));
            bool IsSettled(PodAnswer answer) => answer.IsDone || (answer.HasNoServer && hadTimeToStart);
            var unconfirmed = answers.Where(answer => !IsSettled(answer)).ToList();
            if (unconfirmed.Count == 0)
                break;
            var running = (await RunningAsync(cancellationToken)).ToDictionary(pod => pod.Name());
            var hasTimedOut = wait.IsExpired;
            pending = [];
            foreach (var answer in unconfirmed.Where(answer => answer.IsRefused || running.ContainsKey(answer.Pod)))
            {
                var isBroken = isUnchanged && hadTimeToStart && !answer.IsReady;
                var mayStillConfirm = !answer.IsRefused && !isBroken && running[answer.Pod].ServerContainer() != "";
                if (hasTimedOut || !mayStillConfirm)
                    failed.Add(answer);
                else
                    pending.Add(running[answer.Pod]);
            }

            if (pending.Count > 0)
                await wait.TryPauseAsync(cancellationToken); // After the deadline, the next round reports the pods.
        }

        _unreachable.UnionWith(failed.Where(answer => !answer.IsRefused).Select(answer => answer.Pod));
        return failed;
    }

    private async Task<PodAnswer> CallAsync(V1Pod pod, AgentCall call, CancellationToken cancellationToken)
    {
        var reason = ServerContainers.Missing;
        var reply = pod.ServerContainer() == "" ? null : await environment.AskAsync(
            s_callTimeout,
            async cancellationToken =>
            {
                if (call is AgentCall.Reload)
                    await client.RefreshPodAsync(pod.Name(), cancellationToken);
                return await client.AskAgentAsync(pod, call, cancellationToken);
            },
            why =>
            {
                reason = why.Text;
                return Task.CompletedTask;
            },
            cancellationToken);
        reply ??= new AgentReply(AgentOutcome.Unavailable, reason);
        return new PodAnswer(pod.Name(), pod.IsServerReady(), reply);
    }

    /// <summary>The running pods that mount the Secret, without the <see cref="Absent"/> pods.</summary>
    public async Task<List<V1Pod>> RunningAsync(CancellationToken cancellationToken)
    {
        var selected = await client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        var files = inputs.Content.Files;
        var mounting = selected
            .Where(pod => pod.IsServerRunning() && PodAgent.MountedSecrets(pod).Contains(inputs.Secret.Name))
            .Where(pod => !IsOfRemovedPool(pod)).ToList();
        Absent = [];
        if (mounting.Any(pod => !pod.IsServerReady()))
        {
            var absent = await client.FindAbsentPodsAsync(inputs.Spec.Pods, cancellationToken);
            Absent = absent.Among(mounting.Select(pod => pod.Name())).Confirmed();
        }

        return [.. mounting.ExceptBy(_unreachable.Concat(Absent.Select(pod => pod.Name)), pod => pod.Name())];

        // The kubelet never updates a volume that lacks a key. The same update deletes these pods later.
        bool IsOfRemovedPool(V1Pod pod) => PodAgent.AccessSecrets(pod).SelectMany(secret => secret.Files)
            .Any(file => CredentialFiles.IsSettings(file.Key) && !files.ContainsKey(file.Key));
    }
}

/// <summary>The reply of a pod, or the reason why there is none.</summary>
/// <param name="IsReady">Whether the pod is ready. An unready pod may need an update to work again.</param>
internal sealed record PodAnswer(string Pod, bool IsReady, AgentReply Reply)
{
    public bool IsDone => Reply.Outcome == AgentOutcome.Done;

    public bool IsRefused => Reply.Outcome == AgentOutcome.Refused;

    /// <summary>
    /// Whether the pod runs no server because its container is still waiting, for example for a master.
    /// </summary>
    public bool HasNoServer => !IsReady && Reply.Outcome == AgentOutcome.NoServer;

    /// <summary>The reason why the pod didn't carry out the call.</summary>
    public string Why => Reply.Message == "" ? "its server doesn't answer" : Reply.Message;
}
