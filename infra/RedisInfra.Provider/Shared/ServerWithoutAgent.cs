using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Queries a Redis server directly for what it holds, while its agent is down. A pod is never deleted without that
/// answer, so without this class an agent that keeps crashing could be neither rolled back nor replaced.
/// </summary>
/// <param name="pod">The name of the pod.</param>
/// <param name="files">The passwords and certificates that the pod mounts.</param>
/// <param name="connect">Opens a connection to a port of the pod.</param>
internal sealed class ServerWithoutAgent(
    string pod, IReadOnlyDictionary<string, string> files, Func<int, CancellationToken, Task<Stream>> connect)
{
    /// <summary>
    /// The reply that the agent would give to <see cref="AgentCall.Describe"/>. It only says that no server runs if
    /// both the plain port and the TLS port refuse the connection: the server is then still waiting for its agent.
    /// </summary>
    public async Task<AgentReply> DescribeAsync(CancellationToken cancellationToken)
    {
        string? failure = null;
        foreach (var useTls in (bool[])[false, true])
        {
            try
            {
                await using var connection = await RespConnection.ConnectAsync(Options(useTls), cancellationToken);
                // The kind isn't known here. A server outside of a cluster refuses CLUSTER NODES, which does no harm.
                var report = await ServerReportReader.ReadAsync(
                    ServerKind.Cluster,
                    words => connection.ExecuteAsync(RespCommand.Create(words), cancellationToken),
                    commands => connection.ExecuteManyAsync(commands, cancellationToken));
                return AgentReply.Done with { Server = report };
            }
            catch (Exception exception) when (exception is RedisConnectionException or RedisErrorException)
            {
                // Only failures of the Redis connection are caught. A failure of the API server says nothing about the
                // Redis server.
                if (!IsRefused(exception))
                    failure ??= exception.Message;
            }
        }

        return failure is null
            ? new(AgentOutcome.NoServer, "its agent is down, and its server accepts no connections")
            : new(AgentOutcome.Unavailable, $"its agent is down, and asking its server failed: {failure}");
    }

    /// <summary>
    /// Looks at the message, because a tunnel only passes on the container runtime's message, and no error code.
    /// </summary>
    public static bool IsRefused(Exception exception) =>
        exception.GetBaseException().Message.Contains("connection refused", StringComparison.OrdinalIgnoreCase);

    private RespConnectionOptions Options(bool useTls) => new()
    {
        Name = pod,
        Host = pod,
        Connect = async deadline => await connect(useTls ? PodLayout.ServerPort + 1 : PodLayout.ServerPort, deadline),
        // A tunnel is opened to a pod, not to a host name.
        Tls = useTls ? TlsSettings.FromSecret(files) with { SkipNameCheck = true } : null,
        User = PodLayout.AdminUser,
        Password = files.GetValueOrDefault(PodLayout.Credential, "").TrimEnd('\n'),
    };
}
