using System.Runtime.InteropServices;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Engine;

/// <summary>Who reaches whom, and how long it takes. Places are the nodes by number, and two more.</summary>
internal sealed class Network(Agenda agenda, SeededRandom random)
{
    /// <summary>Where the process that moves slots is.</summary>
    public const int Us = -1;

    /// <summary>Where clients are.</summary>
    public const int Clients = -2;

    private readonly Dictionary<(int, int), long> _lastArrival = [];
    private readonly HashSet<(int, int)> _cut = [];

    /// <summary>The most that a message takes when nothing is wrong.</summary>
    public int SpreadUs { get; set; } = 400;

    /// <summary>What a command of ours, and its reply, each take longer.</summary>
    public int DistanceUs { get; set; }

    public bool Reaches(int from, int to) => !_cut.Contains((from, to));

    public void Cut(int one, int other) => _cut.UnionWith([(one, other), (other, one)]);

    public void Heal(int one, int other) => _cut.ExceptWith([(one, other), (other, one)]);

    public void HealAll() => _cut.Clear();

    public int LatencyUs() => 100 + random.Below(SpreadUs);

    /// <summary>The same over one link, as TCP does it: what was sent first arrives first.</summary>
    public void SendInOrder(int from, int to, Action arrive)
    {
        if (!Reaches(from, to))
            return;
        ref var last = ref CollectionsMarshal.GetValueRefOrAddDefault(_lastArrival, (from, to), out _);
        last = Math.Max(last + 1, agenda.NowUs + LatencyUs());
        agenda.At(last, arrive);
    }

    /// <summary>Does something at the other end, unless the way there is cut when it sets out.</summary>
    public void Send(int from, int to, Action arrive)
    {
        if (Reaches(from, to))
            agenda.After(LatencyUs(), arrive);
    }
}
