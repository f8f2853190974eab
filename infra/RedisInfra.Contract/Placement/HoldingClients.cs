using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Contract.Placement;

/// <summary>
/// The clients whose open connection holds the roles of a cluster's members. Jobs and moves of slots only reach the
/// servers, and not their agents. Such a hold ends by itself, with its connection.
/// </summary>
public static class HoldingClients
{
    /// <summary>The start of the name that a run gives its connections while it moves slots or changes roles.</summary>
    public const string RunPrefix = "redisinfra-move:";

    /// <param name="client">A line of CLIENT LIST.</param>
    internal static bool Contains(string client) =>
        IsRun(client)
        || client.Contains($" user={BackupLayout.User} ", StringComparison.Ordinal)
        || client.Contains($" user={BackupLayout.RestoreUser} ", StringComparison.Ordinal);

    /// <summary>Any client can choose such a name, but only RedisInfra has the passwords of its users.</summary>
    /// <inheritdoc cref="Contains" path="/param"/>
    internal static bool IsRun(string client) => client.Contains($" name={RunPrefix}", StringComparison.Ordinal)
        && client.Contains($" user={PodLayout.SystemUserPrefix}", StringComparison.Ordinal);
}
