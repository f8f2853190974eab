using RedisInfra.Admin.Takeover;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Bench.Takeover;

/// <summary>A takeover between servers on loopback, for benchmarks and tests. Its record is in memory.</summary>
/// <param name="target">Names the servers of the target as if they were a source.</param>
public sealed class LocalSite(TakeoverRequest target) : ITakeoverSite
{
    /// <summary>The access to the source.</summary>
    public ServerAccess Source { get; set; } = new();

    /// <summary>The access to the target.</summary>
    public ServerAccess Target { get; set; } = new();

    /// <summary>Whether the target's servers no longer exist.</summary>
    public bool IsDestroyed { get; set; }

    /// <summary>The stored record.</summary>
    public TakeoverRecord? Record { get; set; }

    /// <summary>Whether new connections of clients go to the target.</summary>
    public bool IsSwitched { get; private set; }

    /// <summary>The users of the target.</summary>
    public IReadOnlyList<TargetLogin> Logins { get; set; } = [];

    /// <summary>Called before each change.</summary>
    public Func<TakeoverRecord?, Task> Changing { get; set; } = _ => Task.CompletedTask;

    /// <inheritdoc/>
    public Task<ServerAccess> SourceAsync(CancellationToken token) => Task.FromResult(Source);

    /// <inheritdoc/>
    public Task<(ServerAccess Access, ServerSeeds Seeds)> TargetAsync(CancellationToken token) =>
        Task.FromResult((Target, IsDestroyed
            ? ServerSeeds.OfDeployment(PodDirectory.Empty, "") : ServerSeeds.From(target, PodDirectory.Empty)));

    /// <inheritdoc/>
    public Task<TakeoverRecord?> ReadAsync(CancellationToken token) => Task.FromResult(Record);

    /// <inheritdoc/>
    public async Task WriteAsync(TakeoverRecord? record, CancellationToken token)
    {
        await Changing(record);
        Record = record;
    }

    /// <inheritdoc/>
    public Task<ClientFindings> CheckClientsAsync(ServerAccess access, Installation source, CancellationToken token) =>
        Task.FromResult(new ClientFindings([], [], []));

    /// <inheritdoc/>
    public Task<IReadOnlyList<TargetLogin>> ReadLoginsAsync(CancellationToken token) => Task.FromResult(Logins);

    /// <inheritdoc/>
    public async Task SwitchAsync(TakeoverRecord record, CancellationToken token)
    {
        await Changing(record);
        IsSwitched = true;
    }

    /// <inheritdoc/>
    public async Task RouteAsync(TakeoverRecord record, ClientRoute route, CancellationToken token)
    {
        await Changing(record);
        IsSwitched = route != ClientRoute.Source;
    }

    // Servers on loopback have neither Services nor workloads.
    Task<PodDirectory> ITakeoverSite.SourcePodsAsync(CancellationToken token) => Task.FromResult(Source.Directory);

    Task<TakeoverRecord> ITakeoverSite.AddOldObjectsAsync(TakeoverRecord record, CancellationToken token) =>
        Task.FromResult(record);

    Task<IReadOnlyList<ServiceDrift>> ITakeoverSite.FindDriftAsync(TakeoverRecord record, CancellationToken token) =>
        None<ServiceDrift>();

    Task<IReadOnlyList<(string Kind, string Name)>> ITakeoverSite.FindExistingAsync(
        IEnumerable<(string Kind, string Name)> objects, CancellationToken token) => None<(string, string)>();

    Task ITakeoverSite.CheckStopAsync(OldWorkload workload, CancellationToken token) => Task.CompletedTask;

    Task ITakeoverSite.GateAsync(OldWorkload workload, CancellationToken token) => Task.CompletedTask;

    Task ITakeoverSite.StopAsync(OldWorkload workload, CancellationToken token) => Task.CompletedTask;

    Task ITakeoverSite.StartAsync(TakeoverRecord record, CancellationToken token) => Task.CompletedTask;

    Task<bool> ITakeoverSite.ReleaseAsync(OldWorkload workload, CancellationToken token) => Task.FromResult(true);

    private static Task<IReadOnlyList<T>> None<T>() => Task.FromResult<IReadOnlyList<T>>([]);
}
