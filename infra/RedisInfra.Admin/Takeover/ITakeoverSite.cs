using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Everything that a takeover needs apart from Redis commands: access to the servers, storage for its record, and the
/// routing of clients. The source is the existing Redis, and the target is the deployment that gets its keys.
/// </summary>
public interface ITakeoverSite
{
    /// <summary>Reads the pods and Services of the source's namespace.</summary>
    Task<PodDirectory> SourcePodsAsync(CancellationToken cancellationToken);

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

    /// <summary>Reads the users of the target, with their passwords.</summary>
    Task<IReadOnlyList<TargetLogin>> ReadLoginsAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Routes new connections to the target, and closes the connections to the old proxies. It can be repeated.
    /// </summary>
    Task SwitchAsync(TakeoverRecord record, CancellationToken cancellationToken);

    /// <summary>Adds the Services and Secrets that the switch will change, for a rollback.</summary>
    Task<TakeoverRecord> AddOldObjectsAsync(TakeoverRecord record, CancellationToken cancellationToken);

    /// <summary>Finds the switched Services that no longer lead to the target.</summary>
    Task<IReadOnlyList<ServiceDrift>> FindDriftAsync(TakeoverRecord record, CancellationToken cancellationToken);

    /// <summary>Changes where the switched Services lead, and creates deleted ones. It can be repeated.</summary>
    Task RouteAsync(TakeoverRecord record, ClientRoute route, CancellationToken cancellationToken);

    /// <summary>Checks that an old workload may be stopped, and changes nothing.</summary>
    /// <exception cref="DiagnosticException">Kubernetes would refuse to stop the workload.</exception>
    Task CheckStopAsync(OldWorkload workload, CancellationToken cancellationToken);

    /// <summary>Keeps an old workload from starting pods, and stops no container. It can be repeated.</summary>
    /// <exception cref="IOException">The workload can't be changed.</exception>
    Task GateAsync(OldWorkload workload, CancellationToken cancellationToken);

    /// <summary>Gates an old workload, and stops its containers unless it keeps running. It can be repeated.</summary>
    /// <exception cref="IOException">The workload can't be changed, or its containers don't stop.</exception>
    Task StopAsync(OldWorkload workload, CancellationToken cancellationToken);

    /// <summary>Starts the old pods whose roles are recorded, and doesn't wait for them. It can be repeated.</summary>
    Task StartAsync(TakeoverRecord record, CancellationToken cancellationToken);

    /// <summary>Reverts all that is left of <see cref="StopAsync"/>. It can be repeated.</summary>
    /// <returns>False if rollouts stay suspended, because a pending rollout would lose the data of the pods.</returns>
    Task<bool> ReleaseAsync(OldWorkload workload, CancellationToken cancellationToken);

    /// <summary>Finds out which of these objects exist in the source's namespace, and aren't being deleted.</summary>
    Task<IReadOnlyList<(string Kind, string Name)>> FindExistingAsync(
        IEnumerable<(string Kind, string Name)> objects, CancellationToken cancellationToken);
}
