using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Servers;

/// <summary>Supervises a Redis server or a Sentinel: it reloads what the pod mounts, and answers calls.</summary>
internal abstract class RedisSupervisor : Supervisor
{
    private readonly Reloader _reloader;

    protected RedisSupervisor(Pod pod, ServerKind kind) : base(pod)
    {
        Files = new ServerFiles(pod, kind);
        Server = new LocalServer(Files);
        _reloader = new Reloader(Files, Server);
        Health = new ServerHealth(Files, Server);
    }

    protected ServerFiles Files { get; }

    protected LocalServer Server { get; }

    protected ServerHealth Health { get; }

    public override async Task<AgentReply> AnswerAsync(AgentCall call)
    {
        try
        {
            return call switch
            {
                AgentCall.Describe => await DescribeAsync(),
                AgentCall.CheckUsers check => await ChangeAsync(() => _reloader.CheckUsersAsync(check.Lines)),
                AgentCall.CheckSettings check => await _reloader.CheckSettingsAsync(check.Lines),
                AgentCall.Reload reload => await ChangeAsync(() => ReloadForUpdateAsync(reload.Revision)),
                AgentCall.LowerMaxMemory lower => await ChangeAsync(() => LowerMaxMemoryAsync(lower.Bytes)),
                AgentCall.GrowMemory grow => await ChangeAsync(() => GrowMemoryAsync(grow.Budget)),
                AgentCall.FindDrift => await ChangeAsync(_reloader.FindDriftAsync),
                AgentCall.RewriteAof rewrite => await RewriteAofAsync(rewrite.IsFirst),
                AgentCall.Repair repair => await ChangeAsync(() => Task.FromResult(Repair(repair.Discard))),
                _ => await base.AnswerAsync(call),
            };
        }
        catch (RedisConnectionException failure) when (LocalServer.IsClosed(failure))
        {
            return new(AgentOutcome.NoServer, Status.Reason);
        }
        catch (RedisErrorException error) when (Reloader.IsRefusal(error))
        {
            return new(AgentOutcome.Refused, error.Error);
        }
    }

    protected override Task<HealthReport> CheckHealthAsync() => Health.CheckAsync();

    /// <summary>Repairs or discards files that are known to be damaged. No server runs then.</summary>
    protected virtual AgentReply Repair(bool discard) =>
        new(AgentOutcome.Refused, "no damage is known, so nothing was changed");

    /// <summary>
    /// Applies the mounted users, settings, ports and certificates to the running server, if it lacks any of them.
    /// </summary>
    protected async Task ReloadAsync()
    {
        if (!_reloader.IsOutdated)
            return;
        var isFirstReload = Files.State.DriftBaseline is null;
        await _reloader.ReloadAsync(revertsManualChanges: false);
        if (!isFirstReload)
            Pod.Log.Write("reload", "users, settings, ports or certificates have changed");
    }

    private async Task<AgentReply> ReloadForUpdateAsync(string revision)
    {
        await _reloader.ReloadAsync(revertsManualChanges: true);
        Pod.Log.Write("reload", $"an update asks for revision {revision}");
        return AgentReply.Done;
    }

    private async Task<AgentReply> LowerMaxMemoryAsync(long bytes)
    {
        // This is saved first, so that a server that doesn't run now gets the lower value when it starts.
        var share = MemoryShare.WithMaxMemory(Files.State.MemoryShare, Math.Min(bytes, Files.MaxMemory));
        Files.Save(Files.State with { MemoryShare = share });
        await _reloader.ReloadAsync(revertsManualChanges: false, lowersMaxMemory: true);
        Pod.Log.Write("reload", $"an update lowers maxmemory to {Amounts.Bytes(Files.MaxMemory)}");
        return AgentReply.Done;
    }

    private async Task<AgentReply> GrowMemoryAsync(string budget)
    {
        // A declared percentage must be compared with today's maxmemory, not with the default of the new budget.
        var share = MemoryShare.WithMaxMemory(Files.State.MemoryShare, Files.MaxMemory);
        Files.Save(Files.State with { GrownBudget = budget, MemoryShare = share });
        await _reloader.ReloadAsync(revertsManualChanges: false);
        Pod.Log.Write("reload", $"the pod has grown, so maxmemory is {Amounts.Bytes(Files.MaxMemory)}");
        return AgentReply.Done;
    }

    private async Task<AgentReply> RewriteAofAsync(bool isFirstAof)
    {
        var reply = await Server.SendAsync(isFirstAof ? ["CONFIG", "SET", "appendonly", "yes"] : ["BGREWRITEAOF"]);
        return new(AgentOutcome.Done, reply.Text);
    }

    private async Task<AgentReply> DescribeAsync()
    {
        var report = await ServerReportReader.ReadAsync(Files.Kind, Server.SendAsync, Server.SendManyAsync);
        return AgentReply.Done with { Server = report };
    }
}
