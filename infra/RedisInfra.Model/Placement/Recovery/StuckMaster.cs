using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>
/// A master on a ready node for which its shard waits. It counts as lost once its agent has stopped it, so nobody has
/// to confirm that a machine is off. Pure.
/// </summary>
/// <param name="Pod">The master's pod.</param>
/// <param name="State">What is wrong with it, as a predicate: "hangs".</param>
/// <param name="HasAgent">False if no container of the pod runs, so that there is nothing to stop.</param>
public sealed record StuckMaster(string Pod, string State, bool HasAgent)
{
    /// <param name="observation">The deployment.</param>
    /// <param name="lost">The pods that have no ready node.</param>
    public static List<StuckMaster> FindAll(Observation observation, IEnumerable<string> lost)
    {
        var awaited = observation.Pods.Select(pod => pod.Agent?.Health?.AwaitedMaster?.Pod).Except(lost);
        return
        [
            .. from pod in observation.Pods.IntersectBy(awaited, pod => pod.Name)
               let state = StateOf(pod)
               where state is not null
               orderby pod.Name
               select new StuckMaster(pod.Name, state, HasAgent: pod.Agent?.Health is not null),
        ];
    }

    /// <summary>The views of a cluster as they will be when these masters are stopped.</summary>
    public static ObservedCluster Without(ObservedCluster views, IReadOnlyCollection<string> stuck)
    {
        return new([.. views.Views.Select(view => stuck.Contains(view.Member.Name) ? Stopped(view) : view)]);

        static NodeView Stopped(NodeView view) =>
            new NodeView.Unreachable(view.Member, UnreachableReason.Unreachable, "stopped");
    }

    /// <summary>Null if the server works, loads its data, or may run without an agent that could stop it.</summary>
    private static string? StateOf(ObservedPod pod) => pod.Agent switch
    {
        { Health.Fence: not null } => "is cut off",
        { Status.FailedToLoad: true } => "can't start",
        { Health: { Info: "", ClientError: HealthReport.NoAnswer } } => "hangs",
        { Health: { Info: "", ClientError: null } } => "can't start",
        { Health: not null } => null,
        _ => pod.IsRunning ? null : "can't start",
    };
}
