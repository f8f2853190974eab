using RedisInfra.Model.Takeover;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Everything that a takeover needs apart from Redis commands: access to the servers, storage for its record, and the
/// routing of clients. The source is the existing Redis, and the target is the deployment that gets its keys.
/// </summary>
public interface ITakeoverSite
{
    /// <summary>Reads how the source can be reached now.</summary>
    Task<ServerAccess> SourceAsync(CancellationToken cancellationToken);

    /// <summary>Reads how the target can be reached. There are no seeds while the target doesn't exist.</summary>
    Task<(ServerAccess Access, ServerSeeds Seeds)> TargetAsync(CancellationToken cancellationToken);

    /// <summary>The stored record; null if there is none.</summary>
    Task<TakeoverRecord?> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Stores the record. Null deletes it.</summary>
    /// <exception cref="IOException">Another run has changed the record since this run last saw it.</exception>
    Task WriteAsync(TakeoverRecord? record, CancellationToken cancellationToken);

    /// <summary>Finds out what the switch means for the clients of the source.</summary>
    Task<ClientFindings> CheckClientsAsync(
        ServerAccess access, Installation source, CancellationToken cancellationToken);

    /// <summary>
    /// Routes new connections to the target, and closes the connections to the old proxies. It can be repeated.
    /// </summary>
    Task SwitchAsync(TakeoverRecord record, CancellationToken cancellationToken);

    /// <summary>Keeps an old StatefulSet from starting pods. It can be repeated.</summary>
    /// <exception cref="IOException">The StatefulSet can't be changed.</exception>
    Task HoldAsync(string statefulSet, CancellationToken cancellationToken);
}
