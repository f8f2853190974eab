using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Sentinel;

/// <summary>
/// Keeps applications away from a master while it becomes a replica. Redis would answer their writes with READONLY and
/// their blocking reads with UNBLOCKED. Client libraries pass such errors on to the application, whereas they recover
/// from a closed connection. Replicas and Sentinels keep the connections that they have.
/// </summary>
internal sealed class ClientLockout(ServerFiles files, LocalServer server)
{
    /// <summary>Only has to last until the clients are disconnected.</summary>
    private const string PauseMs = "500";

    private readonly Pod _pod = files.Pod;
    private long _begunAt = files.Pod.Time.GetTimestamp();

    public bool IsActive => files.State.AreClientsLockedOut;

    /// <summary>The time since the lockout began, or since this agent started.</summary>
    public TimeSpan Age => _pod.Time.GetElapsedTime(_begunAt);

    /// <summary>Stops listening for new connections, and disconnects the applications.</summary>
    public async Task BeginAsync()
    {
        _begunAt = _pod.Time.GetTimestamp();
        files.Save(files.State with { AreClientsLockedOut = true });

        // Otherwise, a write could be applied while its reply is lost, and the client would repeat the write.
        await server.SendAsync("CLIENT", "PAUSE", PauseMs, "WRITE");
        await server.SetAsync(ServerSetup.Bind, "");

        // A client that hasn't logged in yet counts as the default user. One pipeline leaves it no time to log in.
        var users = (await server.SendAsync("ACL", "USERS")).Items.Select(user => user.Text)
            .Where(user => !user.StartsWith(PodLayout.SystemUserPrefix, StringComparison.Ordinal));
        await server.SendManyAsync([.. users.Select(user => RespCommand.Create("CLIENT", "KILL", "USER", user))]);
    }

    public async Task EndAsync()
    {
        await server.SetAsync(ServerSetup.Bind, files.DeclaredBind);
        files.Save(files.State with { AreClientsLockedOut = false });
    }
}
