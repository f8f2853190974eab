using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Servers;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>Carries out single steps.</summary>
internal sealed class SentinelSetSteps(SentinelNodes nodes, SentinelSetOptions options)
{
    /// <summary>The time limit for learning a priority: Sentinel asks replicas for it every 10 s.</summary>
    private static readonly TimeSpan s_heardWithin = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(300);
    private const int HoldMs = 3000;

    public async Task RunAsync(ObservedSet seen, SentinelSetStep step, CancellationToken cancellationToken)
    {
        switch (step)
        {
            case SentinelSetStep.Follow one:
                await FollowAsync(one, cancellationToken);
                break;
            case SentinelSetStep.Monitor one:
                await MonitorAsync(one, seen.MasterName, cancellationToken);
                break;
            case SentinelSetStep.SignIn one:
                await SignInAsync(one.Sentinel, seen.MasterName, cancellationToken);
                break;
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
            case SentinelSetStep.Retire one:
                await RetireAsync(one.Sentinel, seen.MasterName, cancellationToken);
                break;
            case SentinelSetStep.Forget one:
                await ForgetAsync(seen, one.Gone, cancellationToken);
                break;
        }
    }

    /// <summary>
    /// Makes an empty server a replica. Writes are paused while it is checked again, so that no acknowledged write is
    /// lost.
    /// </summary>
    private async Task FollowAsync(SentinelSetStep.Follow step, CancellationToken cancellationToken)
    {
        NodeAddress.TryParse(step.Master, out var master);
        Task<RespValue> Ask(params string[] words) => nodes.AskServerAsync(step.Server, cancellationToken, words);
        try
        {
            await Ask("CLIENT", "PAUSE", $"{HoldMs}", "WRITE");
            var keys = InfoText.Parse((await Ask("INFO", "keyspace")).Text).KeyCount;
            if (keys > 0)
            {
                throw new SentinelStoppedException($"RI3538 {step.Server} was empty and has "
                    + $"{Amounts.Count(keys, "key")} now: a client is writing there. Run it again.");
            }
            await Ask("REPLICAOF", master.Host, master.Port.ToString(CultureInfo.InvariantCulture));
        }
        finally
        {
            await ResumeAsync(step.Server);
        }
    }

    /// <summary>Ends the pause, also in a run that is interrupted.</summary>
    private async Task ResumeAsync(string server)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMilliseconds(HoldMs), nodes.Time);
        try
        {
            await nodes.AskServerAsync(server, deadline.Token, "CLIENT", "UNPAUSE");
        }
        catch (Exception failed)
            when (failed is RedisConnectionException or RedisErrorException or OperationCanceledException)
        {
            // The pause ends by itself, and this failure must not hide an earlier one.
        }
    }

    private async Task MonitorAsync(SentinelSetStep.Monitor step, string name, CancellationToken cancellationToken)
    {
        NodeAddress.TryParse(step.Master, out var master);
        try
        {
            await SentinelAsync(step.Sentinel, cancellationToken, "MONITOR", name, master.Host,
                master.Port.ToString(CultureInfo.InvariantCulture),
                step.Quorum.ToString(CultureInfo.InvariantCulture));
        }
        catch (RedisErrorException error) when (error.Error.Contains("Duplicate", StringComparison.OrdinalIgnoreCase))
        {
            // It already watches, because its pod configures it, too; its settings are checked the next time.
        }
    }

    private async Task SignInAsync(string sentinel, string name, CancellationToken cancellationToken)
    {
        if (options.WatchPassword is not { } password)
            return;
        if (options.WatchUser is { } user)
            await SentinelAsync(sentinel, cancellationToken, "SET", name, "auth-user", user);
        await SentinelAsync(sentinel, cancellationToken, "SET", name, "auth-pass", password);
    }

    private async Task RetireAsync(string sentinel, string name, CancellationToken cancellationToken)
    {
        try
        {
            await SentinelAsync(sentinel, cancellationToken, "REMOVE", name);
        }
        catch (RedisErrorException error)
            when (error.Error.Contains("No such master", StringComparison.OrdinalIgnoreCase))
        {
            // It has already stopped watching.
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

    /// <summary>
    /// Makes Sentinels forget instances, including Sentinels that have stopped watching but are still up.
    /// </summary>
    private async Task ForgetAsync(
        ObservedSet seen, ImmutableArray<StaleInstance> gone, CancellationToken cancellationToken)
    {
        var letGo = ImmutableArray.CreateBuilder<StaleInstance>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var one in gone.Where(one => one.IsSentinel))
        {
            var now = await SentinelReader.ReadSentinelAsync(nodes, one.Endpoint, seen.MasterName, cancellationToken);
            if (now.Problem is not null)
                continue;
            if (now.IsWatching)
                throw new SentinelStoppedException($"RI3538 sentinel {one.Endpoint} is watching again. Run it again.");
            letGo.Add(one);
            ids.Add(now.Id);
        }
        var rest = seen with { Sentinels = [.. seen.Sentinels.Where(one => !ids.Contains(one.Id))] };
        await new SentinelPruner(nodes, options.Say).RunAsync(rest, gone, letGo.ToImmutable(), cancellationToken);
    }

    private Task<RespValue> SentinelAsync(
        string endpoint, CancellationToken cancellationToken, params string[] words) =>
        nodes.AskSentinelAsync(endpoint, cancellationToken, ["SENTINEL", .. words]);
}
