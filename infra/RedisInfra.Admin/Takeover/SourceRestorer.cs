using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Takeover;

/// <summary>Waits for the old servers to start, and gives them their earlier roles and settings, but fenced.</summary>
internal sealed class SourceRestorer(
    ITakeoverSite site, TakeoverRecord record, TimeProvider time, Action<string> report)
{
    /// <summary>The time for a start without progress. The scripts of charts first look for a running master.</summary>
    private static readonly TimeSpan s_startTimeout = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Replicas and Sentinels that don't answer in time are left out, because their node may be off.</summary>
    /// <exception cref="IOException">A master doesn't work in time, or keys are missing.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait("the old servers", s_startTimeout, s_pollInterval, time);
        Answer[] answers;
        string? unready;
        do
        {
            var access = await site.SourceAsync(cancellationToken);
            answers = await RestoreAllAsync(access, cancellationToken);
            unready = new OldPods(record, access.Directory).FindUnready();
            var waiting = answers.FirstOrDefault(answer => answer.Problem is not null);
            if (waiting is null && unready is null)
                break;

            report(waiting is null ? $"waiting until {unready} is ready" : $"waiting for {waiting.Server.Location}");
            if (answers.Any(answer => answer is { Server.IsMaster: true, Info.IsLoading: true }))
                wait.Renew();
        }
        while (await wait.TryPauseAsync(cancellationToken));

        var failed = answers.Where(answer => answer.Problem is not null)
            .FirstOrDefault(answer => answer.Server.IsMaster || answer.Info is not null);
        if (failed is not null)
            throw new IOException($"{failed.Server.Location} doesn't work: {failed.Problem}");
        if (unready is not null)
            throw new IOException($"{unready} doesn't become ready");

        var keys = answers.Where(answer => answer.Server.IsMaster).Sum(answer => answer.Info!.PersistentKeyCount);
        // Clients that have written to the old servers may have deleted keys, but a new, empty volume must not pass.
        var expected = record.WasWritableAgain ? (record.PersistentKeys + 1) / 2 : record.PersistentKeys;
        if (keys < expected)
        {
            throw new IOException(
                $"the old servers had {Amounts.Count(record.PersistentKeys, "key")} without an expiry time at the "
                + $"switch, and have {Amounts.Count(keys)} now");
        }
    }

    private async Task<Answer[]> RestoreAllAsync(ServerAccess access, CancellationToken cancellationToken)
    {
        await using var oldServers = new OldServers(access, record.Fence);
        var servers = new OldPods(record, access.Directory).Servers;
        var answers = await Task.WhenAll(servers.Select(server => TryAsync(new(server), FenceAsync)));

        // No replica may follow a master that isn't known to have its keys.
        var masters = answers.Where(answer => answer.Server.IsMaster).ToList();
        if (masters.Any(master => master.Problem is not null))
            return answers;

        var hasOtherMaster = masters.Any(master => master.Info!.Text("master_link_status") == "up");
        var keepsRoles = hasOtherMaster && record.WasWritableAgain;
        return await Task.WhenAll(answers.Select(answer => TryAsync(answer, RestoreAsync)));

        async Task<Answer> FenceAsync(Answer answer)
        {
            var info = await oldServers.At(answer.Server.Location).InfoAsync("default", cancellationToken);
            if (answer.Server.Settings is not null)
                await oldServers.SetFenceAsync(answer.Server, cancellationToken);
            return answer with { Info = info, Problem = info.IsLoading ? "it is loading its data" : null };
        }

        async Task<Answer> RestoreAsync(Answer answer)
        {
            if (await oldServers.RestoreAsync(answer.Server, keepsRoles, cancellationToken))
                return answer with { Problem = "it doesn't keep its earlier role or settings" };
            if (answer.Server.Slots is null)
                return answer;

            var server = oldServers.At(answer.Server.Location);
            var cluster = await server.ExecuteAsync(RespCommand.Create("CLUSTER", "INFO"), cancellationToken);
            var isUp = InfoText.Parse(cluster.Text).Text("cluster_state") == "ok";
            return isUp ? answer : answer with { Problem = "its cluster is down" };
        }
    }

    /// <summary>Does the next step at a server that has no problem so far.</summary>
    private static async Task<Answer> TryAsync(Answer answer, Func<Answer, Task<Answer>> step)
    {
        try
        {
            return answer.Problem is null ? await step(answer) : answer;
        }
        catch (Exception failure) when (failure.IsRequestFailure() || failure is FormatException)
        {
            return answer with { Problem = failure.Message.TrimEnd('.') };
        }
    }

    /// <param name="Info">The server's INFO; null if the server doesn't answer.</param>
    /// <param name="Problem">Why the server isn't yet as it was, as a clause; null if it is.</param>
    private sealed record Answer(OldServer Server, InfoText? Info = null, string? Problem = null);
}
