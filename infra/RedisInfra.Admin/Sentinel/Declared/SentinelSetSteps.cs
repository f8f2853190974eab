using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>Carries out single steps.</summary>
internal sealed class SentinelSetSteps(SentinelNodes nodes, SentinelSetOptions options)
{
    /// <summary>The time limit for learning a priority: Sentinel asks replicas for it every 10 s.</summary>
    private static readonly TimeSpan s_heardWithin = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(300);

    public async Task RunAsync(ObservedSet seen, SentinelSetStep step, CancellationToken cancellationToken)
    {
        switch (step)
        {
            case SentinelSetStep.Set one:
                await SentinelAsync(one.Sentinel, cancellationToken, "SET", seen.MasterName, one.Option, one.Value);
                break;
            case SentinelSetStep.Configure one:
                await nodes.AskServerAsync(
                    one.Server, cancellationToken, "CONFIG", "SET", one.Option, one.Value);
                break;
            case SentinelSetStep.Heard one:
                await HeardAsync(seen, one.Servers, cancellationToken);
                break;
            case SentinelSetStep.Switchover:
                await new SentinelSwitchover(nodes, options.Switchover).RunAsync(seen, cancellationToken);
                break;
            case SentinelSetStep.ForgetReplicas forget:
                await SentinelAsync(forget.Sentinel, cancellationToken, "RESET", seen.MasterName);
                break;
        }
    }

    private async Task HeardAsync(
        ObservedSet seen, ImmutableArray<string> servers, CancellationToken cancellationToken)
    {
        var wait = new Wait("the Sentinels to learn the priorities", s_heardWithin, s_poll, nodes.Time);
        var ids = servers.Select(seen.Identity).ToHashSet();
        foreach (var sentinel in seen.Watching.Select(watching => watching.Endpoint))
        {
            if (await wait.TryUntilAsync(() => HasLearnedAsync(sentinel), cancellationToken))
                continue;
            throw new SentinelStoppedException([ServerErrors.ChangeStopped.At(
                $"sentinel {sentinel}",
                $"This Sentinel hasn't learned within {s_heardWithin.TotalSeconds:0} s that "
                    + $"{string.Join(", ", servers)} must not be promoted.",
                cause: "Finished steps are kept.",
                remedy: "Check its log, and run up again: it continues.")]);
        }

        async Task<bool> HasLearnedAsync(string sentinel)
        {
            var view = await SentinelReader.ReadSentinelAsync(nodes, sentinel, seen.MasterName, cancellationToken);
            var leaving = view.Replicas.Where(replica => ids.Contains(seen.Identity(replica.Endpoint)));
            return view.Problem is null && leaving.All(replica => replica.Priority == 0);
        }
    }

    private Task<RespValue> SentinelAsync(
        string endpoint, CancellationToken cancellationToken, params string[] words) =>
        nodes.AskSentinelAsync(endpoint, cancellationToken, ["SENTINEL", .. words]);
}
