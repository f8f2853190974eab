using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Zookeeper;

/// <summary>Access to an ensemble's servers.</summary>
/// <param name="Connector">Opens streams to the servers; a server is identified by the name of its pod.</param>
/// <param name="Password">The password of the user <c>super</c>, who may change the voters.</param>
/// <param name="Timeout">The timeout of each connection and request.</param>
public sealed record EnsembleAccess(IMemberConnector Connector, string Password, TimeSpan Timeout, TimeProvider Time)
{
    private const string ConfigPath = "/zookeeper/config";
    private const string SuperUser = "super";

    /// <summary>The session timeout: longer than any election.</summary>
    private static readonly TimeSpan s_sessionTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The role of a server; <see cref="ZookeeperRole.None"/> if it can't be reached.</summary>
    public async Task<ZookeeperRole> RoleAsync(ZookeeperServer server, CancellationToken cancellationToken) =>
        FourLetterWord.RoleOf(await AskAsync(server, "srvr", cancellationToken));

    /// <summary>Sends a four-letter command and returns the answer; "" if the server can't be reached.</summary>
    public async Task<string> AskAsync(ZookeeperServer server, string word, CancellationToken cancellationToken)
    {
        using var limit = new AnswerLimit(Timeout, Time, cancellationToken);
        try
        {
            await using var stream = await Connector.ConnectAsync(MemberOf(server), limit.Token);
            return await FourLetterWord.AskAsync(stream, word, limit.Token);
        }
        catch (Exception exception) when (GaveNoAnswer(exception, cancellationToken))
        {
            return "";
        }
    }

    /// <summary>Reads the configuration from a server; null if that isn't possible now.</summary>
    public async Task<ZookeeperConfiguration?> ConfigurationAsync(
        ZookeeperServer server, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await OpenAsync(server, cancellationToken);
            var text = await connection.ReadAsync(ConfigPath, cancellationToken);
            await connection.EndSessionAsync(cancellationToken);
            return ZookeeperConfiguration.Read(text);
        }
        catch (Exception exception) when (exception is ZookeeperException || GaveNoAnswer(exception, cancellationToken))
        {
            return null;
        }
    }

    /// <summary>
    /// Takes a step at a server. Returns the ensemble's error, Ok if it was done, or null if the result is unknown.
    /// </summary>
    public async Task<ZookeeperError?> ChangeAsync(
        ZookeeperServer server, ZookeeperStep step, long version, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await OpenAsync(server, cancellationToken);
            await connection.SignInAsync(SuperUser, Password, cancellationToken);
            var joining = step is ZookeeperStep.Join ? step.Server.ToString() : null;
            var leaving = step is ZookeeperStep.Leave ? FormattableString.Invariant($"{step.Server.Id}") : null;
            await connection.ReconfigureAsync(joining, leaving, version, cancellationToken);
            await connection.EndSessionAsync(cancellationToken);
            return ZookeeperError.Ok;
        }
        catch (ZookeeperException refused)
        {
            return refused.Error;
        }
        catch (Exception exception) when (GaveNoAnswer(exception, cancellationToken))
        {
            // The step may have been done: a leader that loses its vote closes the connection.
            return null;
        }
    }

    private async Task<ZookeeperConnection> OpenAsync(ZookeeperServer server, CancellationToken cancellationToken)
    {
        using var limit = new AnswerLimit(Timeout, Time, cancellationToken);
        var stream = await Connector.ConnectAsync(MemberOf(server), limit.Token);
        return await ZookeeperConnection.OpenAsync(stream, null, s_sessionTimeout, Timeout, Time, cancellationToken);
    }

    private static Member MemberOf(ZookeeperServer server) =>
        new(server.Pod, 0, server.Id - 1, server.Host, ZookeeperServer.ClientPort);

    /// <summary>A cancellation that the caller didn't ask for means that the request has timed out.</summary>
    private static bool GaveNoAnswer(Exception exception, CancellationToken cancellationToken) =>
        !cancellationToken.IsCancellationRequested
        && (exception.IsUnreachable() || exception is InvalidDataException or OperationCanceledException);
}
