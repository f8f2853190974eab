using RedisInfra.Contract.Placement;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>
/// The nodes and zones on which simulated pods run, and the faults that hit a whole node or zone. Pods that were never
/// placed aren't affected by any fault. Durations are in milliseconds.
/// </summary>
internal sealed class Datacenter(World world)
{
    private readonly Dictionary<SimulatedPod, Place> _places = [];
    private readonly List<Cut> _cuts = [];

    /// <summary>Nodes "node-0", "node-1" and so on, which are dealt to the zones "zone-0", "zone-1" in turn.</summary>
    public static Place[] Nodes(int nodes, int zones) =>
        [.. Enumerable.Range(0, nodes).Select(node => new Place($"node-{node}", $"zone-{node % zones}"))];

    /// <summary>Schedules a pod on a node, or moves it there.</summary>
    public void Put(SimulatedPod pod, Place place) => _places[pod] = place;

    public Place PlaceOf(SimulatedPod pod) => _places[pod];

    public List<SimulatedPod> PodsIn(FailureDomain domain) => [.. _places.Keys.Where(pod => IsIn(domain, pod))];

    /// <summary>Drops traffic of a node or a zone. The pods in it still reach each other.</summary>
    public void CutOff(FailureDomain domain, Traffic traffic, int duration)
    {
        world.Log($"{domain} loses {traffic} for {duration} ms");
        _cuts.RemoveAll(cut => world.Now >= cut.Until);
        _cuts.Add(new(domain, traffic, world.Now + duration));
    }

    /// <summary>Ends all pods of a node or a zone at once, without closing or refusing any connection.</summary>
    public void PowerOff(FailureDomain domain, int duration)
    {
        CutOff(domain, Traffic.All, duration);
        foreach (var pod in PodsIn(domain))
            pod.Replace(duration);
    }

    /// <summary>Whether a connection that the client opens to the server works.</summary>
    public bool Connects(SimulatedPod client, SimulatedPod server)
    {
        foreach (var cut in _cuts)
        {
            if (world.Now >= cut.Until)
                continue;
            var isClientInside = IsIn(cut.Domain, client);
            var direction = isClientInside ? Traffic.Outbound : Traffic.Inbound;
            if (isClientInside != IsIn(cut.Domain, server) && cut.Traffic.HasFlag(direction))
                return false;
        }

        return true;
    }

    /// <summary>Whether a pod reaches <see cref="Traffic.Dns"/> or <see cref="Traffic.ApiServer"/>.</summary>
    public bool Reaches(SimulatedPod pod, Traffic service) =>
        !_cuts.Exists(cut => world.Now < cut.Until && cut.Traffic.HasFlag(service) && IsIn(cut.Domain, pod));

    private bool IsIn(FailureDomain domain, SimulatedPod pod) =>
        _places.TryGetValue(pod, out var place) && domain.Contains(place);

    private sealed record Cut(FailureDomain Domain, Traffic Traffic, long Until);
}

/// <summary>What a node or a zone can be cut off from.</summary>
[Flags]
internal enum Traffic
{
    /// <summary>The connections that its pods open to pods elsewhere.</summary>
    Outbound = 1,

    /// <summary>The connections that pods elsewhere open to its pods.</summary>
    Inbound = 2,

    /// <summary>The lookups of its agents get no answer.</summary>
    Dns = 4,

    /// <summary>None of its pods is deleted or created.</summary>
    ApiServer = 8,

    Peers = Outbound | Inbound,
    All = Peers | Dns | ApiServer,
}
