using RedisInfra.Kubernetes;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Security;

/// <summary>
/// Gives the users and passwords of a Secret to the running pods that mount it, all at the same time. Pods that
/// start read the Secret by themselves.
/// </summary>
internal sealed class CredentialRotation(
    ProviderEnvironment environment, IKubernetesPods pods, Inputs<CredentialsSpec> inputs)
{
    /// <summary>The time limit for the pods. A kubelet may take almost two minutes to write a new Secret.</summary>
    private static readonly TimeSpan s_podTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The time limit for one call.</summary>
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(1);

    /// <summary>A server that is just starting may have read the old files, so it gets this time to answer.</summary>
    private static readonly TimeSpan s_startsWithin = TimeSpan.FromSeconds(10);

    /// <summary>Pods that didn't answer in time. They aren't waited for again.</summary>
    private readonly HashSet<string> _silent = [];

    /// <summary>Asks running servers whether they accept the users and settings that have changed.</summary>
    /// <param name="now">The current content of the Secret.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>A refusal, or the silence of a ready server if none answers; otherwise null.</returns>
    public async Task<PodAnswer?> CheckAsync(CredentialsContent now, CancellationToken cancellationToken)
    {
        var running = await RunningAsync(cancellationToken);
        foreach (var (file, lines) in inputs.Content.Users)
        {
            var rules = AclLines.NewRules(now.Users.GetValueOrDefault(file, ""), lines);
            var container = file.StartsWith("sentinel", StringComparison.Ordinal)
                ? ServerContainers.Sentinel : ServerContainers.Redis;
            var servers = running.Where(pod => rules != "" && pod.Container == container);
            if (await RefusalAsync(servers, new AgentCall.CheckUsers(rules), cancellationToken) is { } refusal)
            {
                return refusal.IsRefused
                    ? refusal with { Reply = refusal.Reply with { Message = $"user {refusal.Why}" } } : refusal;
            }
        }

        foreach (var (file, lines) in inputs.Content.Files.Where(file => CredentialsContent.IsSettings(file.Key)))
        {
            var old = now.Files.GetValueOrDefault(file, "").Split('\n');
            var changed = string.Join('\n', lines.Split('\n').Except(old));
            var servers = running.Where(pod => changed != "" && pod.Container == ServerContainers.Redis);
            if (await RefusalAsync(servers, new AgentCall.CheckSettings(changed), cancellationToken) is { } refusal)
                return refusal;
        }

        return null;
    }

    private async Task<PodAnswer?> RefusalAsync(
        IEnumerable<PodState> servers, AgentCall check, CancellationToken cancellationToken)
    {
        PodAnswer? silence = null;
        foreach (var pod in servers)
        {
            var answer = await CallAsync(pod, check, cancellationToken);
            if (answer.IsDone || answer.IsRefused)
                return answer.IsDone ? null : answer;
            if (answer.IsReady)
                silence = answer;
        }

        return silence;
    }

    /// <summary>Asks running servers once which users and settings were changed by hand.</summary>
    public async Task<IReadOnlyList<PodAnswer>> FindDriftAsync(CancellationToken cancellationToken) =>
        await Concurrently.SelectAsync(
            (await RunningAsync(cancellationToken))
                .Where(pod => pod.Container is ServerContainers.Redis or ServerContainers.Sentinel or ""),
            pod => CallAsync(pod, new AgentCall.FindDrift(), cancellationToken));

    /// <summary>Waits until each pod uses a revision of the Secret, or has no server that could use another.</summary>
    /// <param name="revision">The revision of the Secret's content.</param>
    /// <param name="isUnchanged">
    /// Whether the Secret had this content before. Pods that aren't ready then get little time, because the update of
    /// their workload comes next, and may be the rollback that repairs them.
    /// </param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The answers of pods that don't use it.</returns>
    public async Task<IReadOnlyList<PodAnswer>> SpreadAsync(
        string revision, bool isUnchanged, CancellationToken cancellationToken)
    {
        var failed = new List<PodAnswer>();
        var left = await RunningAsync(cancellationToken);
        var wait = new Wait($"the pods to use the revision {revision}", s_podTimeout, s_askAgain, environment.Time);
        while (left.Count > 0)
        {
            var hadTimeToStart = wait.Elapsed > s_startsWithin;
            var answers = await Concurrently.SelectAsync(
                left, pod => CallAsync(pod, new AgentCall.Reload(revision), cancellationToken));
            var open = answers.Where(answer => !answer.IsDone && !(answer.HasNoServer && hadTimeToStart)).ToList();
            if (open.Count == 0)
                break;
            var running = (await RunningAsync(cancellationToken)).ToDictionary(pod => pod.Name);
            var isLate = wait.IsExpired;
            left = [];
            foreach (var answer in open.Where(answer => answer.IsRefused || running.ContainsKey(answer.Pod)))
            {
                var isBroken = isUnchanged && hadTimeToStart && !answer.IsReady;
                if (answer.IsRefused || isLate || isBroken || running[answer.Pod].Container == "")
                    failed.Add(answer);
                else
                    left.Add(running[answer.Pod]);
            }

            if (left.Count > 0)
                await wait.TryPauseAsync(cancellationToken); // After the deadline, the next round reports the pods.
        }

        _silent.UnionWith(failed.Where(answer => !answer.IsRefused).Select(answer => answer.Pod));
        return failed;
    }

    private async Task<PodAnswer> CallAsync(PodState pod, AgentCall call, CancellationToken cancellationToken)
    {
        var reason = ServerContainers.Missing;
        var reply = pod.Container == "" ? null : await environment.AskAsync(
            s_callTimeout,
            async token =>
            {
                if (call is AgentCall.Reload)
                    await pods.RefreshAsync(pod.Name, $"{environment.Time.GetTimestamp()}", token);
                return await pods.CallAsync(pod.Agent, call, token);
            },
            why => Task.FromResult(reason = why), cancellationToken);
        return new PodAnswer(pod.Name, pod.IsReady, reply ?? new AgentReply(AgentOutcome.Unavailable, reason));
    }

    /// <summary>The running pods that mount the Secret.</summary>
    private async Task<List<PodState>> RunningAsync(CancellationToken cancellationToken) =>
    [
        .. from pod in await pods.PodsAsync(inputs.Spec.Pods, cancellationToken)
           where pod.IsRunning && pod.Secrets.Contains(inputs.Secret.Name) && !_silent.Contains(pod.Name)
           select pod,
    ];
}
