using RedisInfra.Model.Takeover;

namespace RedisInfra.Admin.Takeover;

/// <summary>What a takeover needs beside the servers: where they are, a record, and the way of the clients.</summary>
public interface ITakeoverSite
{
    /// <summary>The access to the source as it is now.</summary>
    Task<ServerAccess> SourceAsync(CancellationToken token);

    /// <summary>The same for the target, with its servers; none while it doesn't exist.</summary>
    Task<(ServerAccess Access, ServerSeeds Seeds)> TargetAsync(CancellationToken token);

    /// <summary>The stored record; null if there is none.</summary>
    Task<TakeoverRecord?> ReadAsync(CancellationToken token);

    /// <summary>Stores the record, or deletes it.</summary>
    /// <exception cref="IOException">Another run has changed it since this one has read or written it.</exception>
    Task WriteAsync(TakeoverRecord? record, CancellationToken token);

    /// <summary>What the switch means for clients.</summary>
    Task<ClientFindings> CheckClientsAsync(ServerAccess access, Installation source, CancellationToken token);

    /// <summary>Leads new connections to the target, and closes those to proxies. It can be repeated.</summary>
    Task SwitchAsync(TakeoverRecord record, CancellationToken token);

    /// <summary>Keeps an old StatefulSet from starting pods. It can be repeated.</summary>
    /// <exception cref="IOException">It can't be changed.</exception>
    Task HoldAsync(string statefulSet, CancellationToken token);
}
