using RedisInfra.Admin.Agents;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Supervises a Redis server or a Sentinel: it reloads what the pod mounts, and answers calls.</summary>
internal abstract class RedisSupervisor : Supervisor
{
    private readonly Reloader _reloader;

    protected RedisSupervisor(Pod pod)
    {
        (Pod, Server) = (pod, new LocalServer(pod));
        _reloader = new Reloader(pod, Server);
    }

    protected LocalServer Server { get; }

    protected Pod Pod { get; }

    public override async Task<AgentReply> AnswerAsync(AgentCall call)
    {
        try
        {
            return call switch
            {
                AgentCall.Describe => await DescribeAsync(),
                AgentCall.CheckUsers check => await ChangeAsync(() => _reloader.CheckUsersAsync(check.Lines)),
                AgentCall.CheckSettings check => await _reloader.CheckSettingsAsync(check.Lines),
                AgentCall.Reload reload => await ChangeAsync(() => SetBackAsync(reload.Revision)),
                AgentCall.FindDrift => await ChangeAsync(_reloader.FindDriftAsync),
                AgentCall.RewriteLog rewrite => new(AgentOutcome.Done, (await Server.SendAsync(
                    rewrite.IsFirst ? ["CONFIG", "SET", "appendonly", "yes"] : ["BGREWRITEAOF"])).Text),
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

    /// <summary>Only for files that are known to be damaged. No server runs then.</summary>
    protected virtual AgentReply Repair(bool discard) =>
        new(AgentOutcome.Refused, "no damage is known, so nothing was changed");

    /// <summary>Gives a server that answers what the pod mounts, if it lacks something.</summary>
    protected async Task ReloadAsync()
    {
        if (!_reloader.IsOutdated)
            return;
        var isFirst = Pod.State.Expected is null;
        await _reloader.ReloadAsync(setsBack: false);
        if (!isFirst)
            Log.Write("reload", "users, settings, ports or certificates have changed");
    }

    private async Task<AgentReply> SetBackAsync(string revision)
    {
        await _reloader.ReloadAsync(setsBack: true);
        Log.Write("reload", $"an update asks for revision {revision}");
        return AgentReply.Done;
    }

    private async Task<AgentReply> DescribeAsync()
    {
        var report = await ServerReportReader.ReadAsync(Pod.Kind, Server.SendAsync, Server.SendManyAsync);
        return AgentReply.Done with { Server = report };
    }
}
