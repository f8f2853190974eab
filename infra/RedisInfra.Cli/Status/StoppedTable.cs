using RedisInfra.Cli.Deployed;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Cli.Status;

/// <summary>The table that replaces the servers of a deployment that is declared as stopped.</summary>
internal static class StoppedTable
{
    public static StatusTable Create(DeployedComponent deployment, Declaration declaration, Observation observation)
    {
        int? pods = observation.Knows(Kinds.Pod) ? new PodRoster(declaration, observation.Pods).All.Count() : null;
        int? pvcs = observation.Knows(Kinds.Pvc) ? observation.Objects.Count(found => found.Kind == Kinds.Pvc) : null;
        StatusCell[] row =
        [
            StatusCell.Number("workloads", declaration.Workloads.Count()),
            StatusCell.Number("pods", pods),
            StatusCell.Number("PVCs that are kept", pvcs) with { Key = "pvcs" },
        ];
        return new("stopped", deployment.Name, pods == 0 ? "stopped" : "declared as stopped", [row]);
    }
}
