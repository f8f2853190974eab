using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>Carries out single steps.</summary>
internal sealed class SentinelSetSteps(SentinelNodes nodes, SentinelSetOptions options)
{
    /// <summary>
    /// The time limit until the Sentinels learn a replica-priority: they ask replicas for it every 10 s.
    /// </summary>
    private static readonly TimeSpan s_priorityTimeout = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(300);

    public async Task RunAsync(ObservedSet observed, SentinelSetStep step, CancellationToken cancellationToken)
    {
        switch (step)
        {
            case SentinelSetStep.Set set:
                await SendToSentinelAsync(
                    set.Sentinel, cancellationToken, "SET", observed.MasterName, set.Option, set.Value);
                break;
            case SentinelSetStep.Configure configure:
                await nodes.AskServerAsync(
                    configure.Server, cancellationToken, "CONFIG", "SET", configure.Option, configure.Value);
                break;
            case SentinelSetStep.Heard heard:
                await WaitForPrioritiesAsync(observed, heard.Servers, cancellationToken);
                break;
            case SentinelSetStep.Switchover switchover:
                await options.SwitchOver(switchover.Master, cancellationToken);
                break;
            case SentinelSetStep.ForgetReplicas forget:
                await SendToSentinelAsync(forget.Sentinel, cancellationToken, "RESET", observed.MasterName);
                break;
        }
    }

    private async Task WaitForPrioritiesAsync(
        ObservedSet observed, ImmutableArray<string> servers, CancellationToken cancellationToken)
    {
        var wait = new Wait("the Sentinels to learn the priorities", s_priorityTimeout, s_pollInterval, nodes.Time);
        var ids = servers.Select(observed.Identity).ToHashSet();
        foreach (var sentinel in observed.Watching.Select(watching => watching.Endpoint))
        {
            if (await wait.TryUntilAsync(() => HasLearnedAsync(sentinel), cancellationToken))
                continue;
            throw new StoppedException([ServerErrors.ChangeStopped.At(
                $"sentinel {sentinel}",
                $"This Sentinel hasn't learned within {s_priorityTimeout.TotalSeconds:0} s that "
                    + $"{string.Join(", ", servers)} must not be promoted.",
                cause: "Finished steps are kept.",
                remedy: "Check its log, and run up again: it continues.")]);
        }

        async Task<bool> HasLearnedAsync(string sentinel)
        {
            var view = await SentinelReader.ReadSentinelAsync(nodes, sentinel, observed.MasterName, cancellationToken);
            var leaving = view.Replicas.Where(replica => ids.Contains(observed.Identity(replica.Endpoint)));
            return view.Problem is null && leaving.All(replica => replica.Priority == 0);
        }
    }

    private Task<RespValue> SendToSentinelAsync(
        string endpoint, CancellationToken cancellationToken, params string[] words) =>
        nodes.AskSentinelAsync(endpoint, cancellationToken, ["SENTINEL", .. words]);
}
