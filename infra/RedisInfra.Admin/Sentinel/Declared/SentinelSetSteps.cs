using System.Collections.Immutable;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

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
            case SentinelSetStep.HandOver:
                await new SentinelHandover(nodes, options.Handover).RunAsync(seen, cancellationToken);
                break;
            case SentinelSetStep.ForgetReplicas forget:
                await SentinelAsync(forget.Sentinel, cancellationToken, "RESET", seen.MasterName);
                break;
        }
    }

    private async Task HeardAsync(
        ObservedSet seen, ImmutableArray<string> servers, CancellationToken cancellationToken)
    {
        var began = nodes.Time.GetTimestamp();
        var ids = servers.Select(seen.Identity).ToHashSet();
        foreach (var sentinel in seen.Watching.Select(one => one.Endpoint))
        {
            while (true)
            {
                var now = await SentinelReader.ReadSentinelAsync(nodes, sentinel, seen.MasterName, cancellationToken);
                var has = now.Problem is null && now.Replicas.All(
                    one => one.Priority == 0 || !ids.Contains(seen.Identity(one.Endpoint)));
                if (has)
                    break;
                if (nodes.Time.GetElapsedTime(began) > s_heardWithin)
                {
                    throw new SentinelStoppedException($"RI3538 sentinel {sentinel} hasn't learned within "
                        + $"{s_heardWithin.TotalSeconds:0} s that {string.Join(", ", servers)} must not be promoted. "
                        + "Check its log, and run it again: it continues.");
                }
                await Task.Delay(s_poll, nodes.Time, cancellationToken);
            }
        }
    }

    private Task<RespValue> SentinelAsync(
        string endpoint, CancellationToken cancellationToken, params string[] words) =>
        nodes.AskSentinelAsync(endpoint, cancellationToken, ["SENTINEL", .. words]);
}
