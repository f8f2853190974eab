using RedisInfra.Contract.Backups;

namespace RedisInfra.Contract.Placement;

/// <summary>
/// The clients whose open connection holds the roles of a cluster's members. Jobs and the cluster commands only reach
/// the servers, and not their agents. Such a hold ends by itself, with its connection.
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

    /// <inheritdoc cref="Contains"/>
    internal static bool IsRun(string client) => client.Contains($" name={RunPrefix}", StringComparison.Ordinal);
}
