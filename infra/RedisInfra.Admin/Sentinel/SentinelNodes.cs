using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Sentinel;

/// <summary>Connections to a set's servers and Sentinels, which may have different users and passwords.</summary>
/// <param name="Servers">Connections to Redis servers.</param>
/// <param name="Sentinels">Connections to Sentinels.</param>
public sealed record SentinelNodes(INodes Servers, INodes Sentinels)
{
    /// <summary>The clock for timeouts.</summary>
    public TimeProvider Time => Servers.Time;

    /// <summary>Sends a command to a Sentinel.</summary>
    /// <exception cref="RedisConnectionException">The Sentinel can't be reached.</exception>
    /// <exception cref="RedisErrorException">The Sentinel refused the command.</exception>
    public Task<RespValue> AskSentinelAsync(
        string endpoint, CancellationToken cancellationToken, params string[] words) =>
        AskAsync(Sentinels, endpoint, RespCommand.Create(words), cancellationToken);

    /// <summary>Sends a command to a Redis server.</summary>
    /// <inheritdoc cref="AskSentinelAsync"/>
    public Task<RespValue> AskServerAsync(
        string endpoint, CancellationToken cancellationToken, params string[] words) =>
        AskAsync(Servers, endpoint, RespCommand.Create(words), cancellationToken);

    private static async Task<RespValue> AskAsync(
        INodes nodes, string endpoint, RespCommand command, CancellationToken cancellationToken)
    {
        if (!ServerAddress.TryParse(endpoint, out var address))
            throw new RedisConnectionException(ConnectionFailure.Connect, $"\"{endpoint}\" isn't an address");
        var member = new Member(endpoint, 0, 0, address.Host, address.Port);
        return (await nodes.ExecuteAsync(member, [command], cancellationToken))[0];
    }
}
