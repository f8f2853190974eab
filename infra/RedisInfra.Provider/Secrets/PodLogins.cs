using RedisInfra.Model.Users;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Secrets;

/// <summary>
/// Gives the users and passwords of a Secret to the running pods that mount it, all at the same time. Each has the
/// script access.sh for this. Pods that start read the Secret by themselves.
/// </summary>
internal sealed class PodLogins(ProviderEnvironment environment, IKubernetesPods pods, PodSecretInputs inputs)
{
    private const string Script = "/etc/redisinfra/access.sh";
    private const int MaxAtOnce = 32;

    /// <summary>The time limit for one pod. Its kubelet may take almost two minutes to write a new Secret.</summary>
    private static readonly TimeSpan s_podTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The time limit for one script.</summary>
    private static readonly TimeSpan s_scriptTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(1);

    /// <summary>Pods that didn't answer in time. They aren't waited for again.</summary>
    private readonly HashSet<string> _silent = [];

    /// <summary>
    /// Introduces the component's own users to pods of versions that had no such Secret. An update replaces these pods
    /// one after another. Until then, new pods log in to them.
    /// </summary>
    public Task<IReadOnlyList<PodAnswer>> IntroduceAsync(CancellationToken cancellationToken)
    {
        string[] command = ["sh", "-c", EarlierPods.Script, "sh", .. EarlierPods.Commands(inputs.Content)];
        return AskAllAsync(
            pod => !IsMounted(pod) && IsServer(pod), (pod, token) => RunAsync(pod, command, token), cancellationToken);
    }

    /// <summary>Asks running servers whether they accept the users and settings that have changed.</summary>
    /// <param name="now">The current content of the Secret.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The answer of Redis if it refuses one; otherwise null, also if no server answers.</returns>
    public async Task<string?> CheckAsync(PodSecretContent now, CancellationToken cancellationToken)
    {
        var running = await RunningAsync(pod => IsMounted(pod) && IsServer(pod), cancellationToken);
        foreach (var (file, lines) in inputs.Content.Users)
        {
            var rules = AclLines.NewRules(now.Users.GetValueOrDefault(file, ""), lines);
            var ofSentinels = file.StartsWith("sentinel", StringComparison.Ordinal);
            var servers = running.Where(pod => rules != "" && pod.Container == "sentinel" == ofSentinels);
            if (await RefusalAsync(servers, "check", rules, cancellationToken) is { } refusal)
                return $"user {refusal}";
        }

        foreach (var (file, lines) in inputs.Content.Files.Where(file => file.Key.EndsWith("settings")))
        {
            var old = now.Files.GetValueOrDefault(file, "").Split('\n');
            var changed = string.Join('\n', lines.Split('\n').Except(old));
            var servers = running.Where(pod => changed != "" && pod.Container == "redis");
            if (await RefusalAsync(servers, "try", changed, cancellationToken) is { } refusal)
                return refusal;
        }

        return null;
    }

    /// <summary>The answer of the first server that answers, if it refuses the lines; otherwise null.</summary>
    private async Task<string?> RefusalAsync(
        IEnumerable<PodState> servers, string verb, string lines, CancellationToken cancellationToken)
    {
        foreach (var pod in servers)
        {
            var answer = await RunAsync(pod, ["sh", Script, verb, lines], cancellationToken);
            if (answer.Code == PodAnswer.Refused)
                return answer.Said;
            if (answer.Code == PodAnswer.Done)
                break;
        }

        return null;
    }

    /// <summary>Asks running servers once which users and settings were changed by hand.</summary>
    public async Task<Drift> FindDriftAsync(CancellationToken cancellationToken)
    {
        var answers = new List<PodAnswer>();
        var servers = await RunningAsync(pod => IsMounted(pod) && IsServer(pod), cancellationToken);
        foreach (var some in servers.Chunk(MaxAtOnce))
        {
            answers.AddRange(
                await Task.WhenAll(some.Select(pod => RunAsync(pod, ["sh", ServerDrift.Script], cancellationToken))));
        }

        return ServerDrift.Of(answers);
    }

    /// <summary>Waits until all running pods use a revision of the Secret.</summary>
    /// <returns>The answers of pods that don't use it.</returns>
    public Task<IReadOnlyList<PodAnswer>> SpreadAsync(string revision, CancellationToken cancellationToken) =>
        AskAllAsync(
            IsMounted, (pod, token) => RunAsync(pod, ["sh", Script, revision], token, isRefreshed: true),
            cancellationToken);

    private async Task<IReadOnlyList<PodAnswer>> AskAllAsync(
        Func<PodState, bool> isMeant, Func<PodState, CancellationToken, Task<PodAnswer>> ask,
        CancellationToken cancellationToken)
    {
        var answers = new List<PodAnswer>();
        foreach (var some in (await RunningAsync(isMeant, cancellationToken)).Chunk(MaxAtOnce))
            answers.AddRange(await Task.WhenAll(some.Select(pod => AskAsync(pod, isMeant, ask, cancellationToken))));
        var failed = answers.Where(answer => answer.Code != PodAnswer.Done).ToList();
        _silent.UnionWith(failed.Select(answer => answer.Pod));
        return failed;
    }

    /// <summary>Asks a pod until it has done its work or doesn't run any more.</summary>
    private async Task<PodAnswer> AskAsync(
        PodState pod, Func<PodState, bool> isMeant, Func<PodState, CancellationToken, Task<PodAnswer>> ask,
        CancellationToken cancellationToken)
    {
        var start = environment.Time.GetTimestamp();
        while (true)
        {
            var answer = await ask(pod, cancellationToken);
            if (answer.Code is PodAnswer.Done or PodAnswer.Refused)
                return answer;
            if ((await RunningAsync(isMeant, cancellationToken)).All(other => other.Name != pod.Name))
                return answer with { Code = PodAnswer.Done };
            if (environment.Time.GetElapsedTime(start) > s_podTimeout)
                return answer;
            await Task.Delay(s_askAgain, environment.Time, cancellationToken);
        }
    }

    /// <param name="pod">The pod.</param>
    /// <param name="command">The script with its arguments.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <param name="isRefreshed">Whether the kubelet is first made to write the pod's files.</param>
    private async Task<PodAnswer> RunAsync(
        PodState pod, IReadOnlyList<string> command, CancellationToken cancellationToken, bool isRefreshed = false)
    {
        var reason = "";
        var (code, said) = await environment.AskAsync(
            s_scriptTimeout,
            async token =>
            {
                if (isRefreshed)
                    await pods.RefreshAsync(pod.Name, $"{environment.Time.GetTimestamp()}", token);
                return await pods.ExecAsync(pod.Name, pod.Container, command, token);
            },
            why => Task.FromResult(reason = why), cancellationToken);
        return reason == "" ? new PodAnswer(pod.Name, code, said.Trim().ReplaceLineEndings("; "))
            : new PodAnswer(pod.Name, PodAnswer.Silent, reason);
    }

    private async Task<List<PodState>> RunningAsync(Func<PodState, bool> isMeant, CancellationToken cancellationToken)
    {
        var all = await pods.PodsAsync(inputs.Pods, cancellationToken);
        return [.. all.Where(pod => pod.IsRunning && isMeant(pod) && !_silent.Contains(pod.Name))];
    }

    private bool IsMounted(PodState pod) => pod.Secrets.Contains(inputs.Name);

    private static bool IsServer(PodState pod) => pod.Container is "redis" or "sentinel";
}
