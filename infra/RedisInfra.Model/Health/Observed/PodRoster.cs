using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Model.Health.Observed;

/// <summary>Sorts the pods of a namespace by their relation to a deployment.</summary>
public sealed class PodRoster
{
    private readonly Dictionary<string, DeclaredObject> _workloadByPod = [];

    public PodRoster(Declaration declaration, IReadOnlyCollection<ObservedPod> pods)
    {
        var workloads = declaration.Workloads.ToList();
        List<ObservedPod> declared = [];
        List<ObservedPod> undeclared = [];
        foreach (var pod in pods)
        {
            var selecting = workloads.Where(workload => workload.Selects(pod.Labels)).ToList();
            if (selecting.Find(workload => IsDeclaredBy(workload, pod)) is { } owner)
            {
                _workloadByPod[pod.Name] = owner;
                declared.Add(pod);
            }
            else if (selecting.Count > 0 || IsBehindAService(declaration, pod))
            {
                undeclared.Add(pod);
            }
        }

        Declared = declared;
        Undeclared = undeclared;
    }

    /// <summary>The pods that the declared workloads should have.</summary>
    public IReadOnlyList<ObservedPod> Declared { get; }

    /// <summary>Other pods with the labels of the deployment. Its Services send clients to these pods, too.</summary>
    public IReadOnlyList<ObservedPod> Undeclared { get; }

    /// <summary>The declared and the undeclared pods.</summary>
    public IEnumerable<ObservedPod> All => Declared.Concat(Undeclared);

    public IEnumerable<ObservedPod> PodsOf(DeclaredObject workload) =>
        Declared.Where(pod => ReferenceEquals(_workloadByPod[pod.Name], workload));

    /// <summary>The pod of a StatefulSet is known by its name, so it also counts while it has no owner.</summary>
    private static bool IsDeclaredBy(DeclaredObject workload, ObservedPod pod) =>
        workload.HasFixedPodNames ? workload.PodNames.Contains(pod.Name) : pod.Workload == workload.Name;

    private static bool IsBehindAService(Declaration declaration, ObservedPod pod) =>
        declaration.OfKind(Kinds.Service).Any(service => service.Selects(pod.Labels));
}
