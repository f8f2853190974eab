using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>
/// Predicts whether the scheduler finds room for the pods that an update creates or replaces. It places them in the
/// order of the update: first the additional pods, and then one replacement after the other.
/// </summary>
public sealed class RoomForecast
{
    private readonly Dictionary<string, ObservedNode> _nodes;
    private readonly Dictionary<string, Room> _free;
    private readonly List<PodEntry> _entries = [];
    private readonly List<Unplaced> _unplaced = [];

    /// <summary>What the nodes have left for the pods that need room, once the replaced pods are gone.</summary>
    private readonly Dictionary<string, Room> _offered;

    /// <param name="others">All pods that don't belong to <paramref name="workloads"/>.</param>
    public RoomForecast(
        IEnumerable<ObservedNode> nodes, IEnumerable<PodOnNode> others, IEnumerable<WorkloadDemand> workloads)
    {
        _nodes = nodes.ToDictionary(node => node.Name);
        _free = _nodes.ToDictionary(node => node.Key, node => AllocatableOf(node.Value));
        foreach (var workload in workloads)
        {
            List<PodEntry> siblings = [];
            siblings.AddRange(workload.Pods.Select(pod => new PodEntry(workload, pod, siblings)));
            _entries.AddRange(siblings);
        }

        var staying = _entries.Where(entry => !entry.Pod.NeedsRoom).Select(entry => entry.Place);
        foreach (var pod in others.Concat(staying))
            Take(pod);
        _offered = new(_free);
        foreach (var entry in _entries.Where(entry => entry.Pod.NeedsRoom))
            Take(entry.Place);

        // Large pods come first, so that the forecast doesn't fail because of an order that it has chosen itself.
        var queue = _entries.Where(entry => entry.Pod.NeedsRoom).OrderBy(entry => entry.Pod.Current is not null)
            .ThenByDescending(entry => entry.Workload.Requests.MemoryBytes)
            .ThenByDescending(entry => entry.Workload.Requests.Millicores);
        foreach (var entry in queue)
            Schedule(entry);
    }

    /// <summary>The pods of the workloads that have a node after the update.</summary>
    public ImmutableArray<PodOnNode> Pods => [.. _entries.Select(entry => entry.Place).OfType<PodOnNode>()];

    /// <summary>The warning about the pods that get no node; null if all of them fit.</summary>
    public Diagnostic? Warning(string subject)
    {
        if (_unplaced.Count == 0)
            return null;

        var names = _unplaced.Select(unplaced => unplaced.Entry.Pod.Name).Distinct();
        var text = $"The nodes have no room for {Amounts.Count(_unplaced.Count, "pod")}: {Amounts.List(names)}.";
        var cause = $"{Totals()} {_unplaced[0].Reason}";
        if (_unplaced.Any(unplaced => unplaced.Entry is { Pod.Current: not null, Workload.Surges: false }))
            cause += " A running pod is deleted before its replacement is scheduled, so its server would stay down.";
        return KubernetesErrors.NoRoom.At(subject, text, cause);
    }

    private void Schedule(PodEntry entry)
    {
        var workload = entry.Workload;
        var old = entry.Place;
        if (!workload.Surges)
            Release(entry);

        var allowed = AllowedNodes(entry);
        var neighbors = entry.Neighbors.ToLookup(neighbor => neighbor.Node);
        var node = allowed.Where(name => !workload.Requests.Exceeds(_free[name]))
            .OrderBy(name => neighbors[name].Count())
            .ThenByDescending(FreeShare).ThenBy(name => name, StringComparer.Ordinal).FirstOrDefault();
        if (node is null)
        {
            // A pod that waits for the node of its volume, or for a further zone, doesn't lack room. Other checks
            // report these pods.
            if (allowed.Count > 0 || workload.Nodes.IsEmpty)
                _unplaced.Add(new Unplaced(entry, Reason(entry, allowed)));

            // Otherwise the next replacements would fit into the room of this pod, which still needs it.
            if (entry.Place is null)
                Occupy(entry, old);
            return;
        }

        Release(entry);
        Occupy(entry, new PodOnNode(node, workload.Requests));
        entry.IsScheduled = true;
    }

    private List<string> AllowedNodes(PodEntry entry)
    {
        var nodes = entry.Workload.Nodes.Where(name => entry.Pod.VolumeNodes?.Contains(name) ?? true);
        foreach (var rule in entry.Workload.Spreads)
        {
            var open = OpenDomains(entry, rule);
            nodes = nodes.Where(name => DomainOf(name, rule) is { } domain && open.Contains(domain));
        }

        return [.. nodes];
    }

    /// <summary>The topology domains in which the rule allows one more pod.</summary>
    private HashSet<string> OpenDomains(PodEntry entry, SpreadRule rule)
    {
        var taken = entry.Neighbors.ToLookup(neighbor => DomainOf(neighbor.Node, rule));
        var counts = entry.Workload.Nodes.Select(name => DomainOf(name, rule)).OfType<string>().Distinct()
            .ToDictionary(domain => domain, domain => taken[domain].Count());
        var limit = rule.MaxSkew is { } skew ? counts.Values.DefaultIfEmpty().Min() + skew : 1;
        return [.. counts.Where(domain => domain.Value < limit).Select(domain => domain.Key)];
    }

    private string? DomainOf(string node, SpreadRule rule) =>
        _nodes.GetValueOrDefault(node)?.Labels.GetValueOrDefault(rule.Key);

    /// <summary>The scheduler prefers the node with the largest share of free CPU and memory. In thousandths.</summary>
    private long FreeShare(string node)
    {
        var all = AllocatableOf(_nodes[node]);
        var cpu = _free[node].Millicores * 1000 / Math.Max(1, all.Millicores);
        return cpu + (_free[node].MemoryBytes * 1000 / Math.Max(1, all.MemoryBytes));
    }

    private string Totals()
    {
        var waiting = _entries.Where(entry => entry.Pod.NeedsRoom).ToList();
        var needed = Room.Sum(waiting.Select(entry => entry.Workload.Requests));
        var nodes = waiting.SelectMany(entry => entry.Workload.Nodes).Distinct().ToList();
        var free = Room.Sum(nodes.Select(name => _offered[name].Max(default)));
        var demand = $"The update needs {needed} for {Amounts.Count(waiting.Count, "new pod")}";
        var supply = nodes.Count == 0 ? "" : $", and {free} are free on {Amounts.Count(nodes.Count, "node")}";
        return $"{demand}{supply}.";
    }

    private string Reason(PodEntry entry, List<string> allowed)
    {
        var name = entry.Pod.Name;
        if (allowed.Count == 0)
            return $"No node accepts {name}: each node is cordoned or not ready, or has the wrong labels or taints.";

        var requests = entry.Workload.Requests;
        (string Lack, int Nodes)[] lacks =
        [
            ("too little CPU", allowed.Count(node => _free[node].Millicores < requests.Millicores)),
            ("too little memory", allowed.Count(node => _free[node].MemoryBytes < requests.MemoryBytes)),
            ("too many pods", allowed.Count(node => _free[node].Pods < requests.Pods)),
        ];
        var found = lacks.Where(lack => lack.Nodes > 0)
            .Select(lack => $"{lack.Lack} on {Amounts.Count(lack.Nodes, "node")}");
        var surge = entry is { Workload.Surges: true, Pod.Current: not null } ? " while the old pod still runs" : "";
        var limit = allowed.Count < entry.Workload.Nodes.Count
            ? $" Its volume or its required spread only allows {Amounts.List(allowed.Order(StringComparer.Ordinal))}."
            : "";
        return $"{name} requests {requests}{surge}, and would find {string.Join(" and ", found)}.{limit}";
    }

    private void Occupy(PodEntry entry, PodOnNode? place)
    {
        entry.Place = place;
        Take(place);
    }

    private void Release(PodEntry entry)
    {
        if (entry.Place is { } pod && _free.TryGetValue(pod.Node, out var free))
            _free[pod.Node] = free.Plus(pod.Requests);
        entry.Place = null;
    }

    /// <summary>A pod may still name a node that was deleted.</summary>
    private void Take(PodOnNode? pod)
    {
        if (pod is not null && _free.TryGetValue(pod.Node, out var free))
            _free[pod.Node] = free.Minus(pod.Requests);
    }

    private static Room AllocatableOf(ObservedNode node) => Room.From(
        node.Allocatable.GetValueOrDefault("cpu"), node.Allocatable.GetValueOrDefault("memory"),
        node.Allocatable.GetValueOrDefault("pods"));

    /// <summary>A declared pod, and where it is at the current step of the forecast.</summary>
    /// <param name="siblings">All pods of the same workload.</param>
    private sealed class PodEntry(WorkloadDemand workload, PodDemand pod, List<PodEntry> siblings)
    {
        public WorkloadDemand Workload => workload;

        public PodDemand Pod => pod;

        public PodOnNode? Place { get; set; } = pod.Current;

        /// <summary>Whether the forecast has found a node for the new pod.</summary>
        public bool IsScheduled { get; set; }

        /// <summary>The pods that count for the spread. A Deployment's old pods don't count for its new pods.</summary>
        public IEnumerable<PodOnNode> Neighbors => siblings
            .Where(other => !workload.Surges || !other.Pod.IsReplaced || other.IsScheduled)
            .Select(other => other.Place).OfType<PodOnNode>();
    }

    private sealed record Unplaced(PodEntry Entry, string Reason);
}
