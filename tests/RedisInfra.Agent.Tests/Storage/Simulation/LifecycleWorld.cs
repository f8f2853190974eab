using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Tests.Harness;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// An NFS export, a deployment with its client, and a twin: a deployment in another namespace with the same name and
/// the same export.
/// </summary>
internal sealed class LifecycleWorld : World
{
    private readonly Func<LifecycleWorld, string, Deployment> _create;
    private readonly Dictionary<int, Folder> _folders = [];
    private Deployment? _twin;
    private int _writes;

    /// <param name="create">Creates a deployment of the topology in a namespace.</param>
    public LifecycleWorld(int seed, Func<LifecycleWorld, string, Deployment> create) : base(seed)
    {
        _create = create;
        Time = new SimulatedTime(Agenda, Pump, () => true);
        Oracle = new(this);
        Own = create(this, "own");
        Begin(RunKubernetes());
        Begin(RunClients());
    }

    public TimeProvider Time { get; }

    public Oracle Oracle { get; }

    public Deployment Own { get; }

    public Deployment Twin => _twin ??= _create(this, "twin");

    public Guards Blinded { get; init; }

    /// <summary>Whether new pods may start late.</summary>
    public bool HasLatePods { get; set; } = true;

    public bool WasDestroyed { get; set; }

    /// <summary>Whether any folder was emptied, exchanged or adopted.</summary>
    public bool HasTampered { get; set; }

    /// <summary>The folders of the member with this ordinal, which both deployments mount.</summary>
    public Folder FolderOf(int ordinal)
    {
        if (!_folders.TryGetValue(ordinal, out var folder))
            _folders[ordinal] = folder = new(this);
        return folder;
    }

    /// <summary>The time until a new pod runs. A late pod waits for its image, a mount or a quota.</summary>
    public int DrawStartDelay()
    {
        if (!HasLatePods || !OneIn(8))
            return Between(0, 600);

        Log("a pod starts late");
        return Between(3_000, 18_000);
    }

    public Task PassAsync(int minMs, int limitMs) =>
        Task.Delay(TimeSpan.FromMilliseconds(Between(minMs, limitMs)), Time);

    public override bool Connects(SimulatedPod first, SimulatedPod second) =>
        first == second || !WasDestroyed || !Blinded.HasFlag(Guards.Peers);

    private IEnumerable<int> RunKubernetes()
    {
        while (true)
        {
            Own.Tick();
            _twin?.Tick();
            yield return Between(100, 400);
        }
    }

    private IEnumerable<int> RunClients()
    {
        while (true)
        {
            Request(Own);
            if (_twin is not null)
                Request(_twin);
            yield return Own.IsSwitching ? Between(2, 60) : Between(50, 700);
        }
    }

    /// <summary>Reads a key, and may then write or delete it. The twin's values are negative.</summary>
    private void Request(Deployment deployment)
    {
        var key = Pick(Oracle.Keys);
        if (deployment.Route(key) is not { } server)
            return;

        var found = server.Keys.GetValueOrDefault(key);
        if (deployment == Own)
            Oracle.Check(key, found);
        else if (found > 0)
            Fail($"the twin serves {key} of the other deployment");

        var value = OneIn(4) ? Oracle.Missing : ++_writes;
        if (OneIn(4) || !server.TryWrite(key, deployment == Own ? value : -value))
            return;

        if (deployment == Own)
            Oracle.Acknowledge(key, value);
    }
}

/// <summary>The guards that a test can blind, to show that the simulation finds the resulting loss.</summary>
[Flags]
internal enum Guards
{
    None = 0,

    /// <summary>Neither up nor the agents know that the folders outlive their pods.</summary>
    Folders = 1,

    /// <summary>A pool's up takes joining shards for members, has no preview, and forgets the date.</summary>
    Membership = 2,

    /// <summary>After a destroy, agents reach no other pod.</summary>
    Peers = 4,
}
