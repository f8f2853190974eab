using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>Plans in advance which slots will move after shards have joined and members have left.</summary>
public static class ScaleForecast
{
    /// <summary>Plans without changing anything.</summary>
    /// <param name="declared">The request for the declared cluster, including members that don't exist yet.</param>
    /// <param name="leaving">Members of staying shards, which leave first.</param>
    /// <param name="observed">The views of all these members.</param>
    /// <exception cref="RedisConnectionException">A master was lost during the observation.</exception>
    public static async Task<RebalanceResult> PlanAsync(
        INodes nodes, RebalanceRequest declared, ImmutableArray<Member> leaving, ObservedCluster observed,
        CancellationToken cancellationToken)
    {
        var desired = declared.Desired;
        var joined = desired.Members.Where(member => ForecastMembers.HasJoined(observed, member)).ToList();
        var members = ForecastMembers.Select(desired, observed);
        var request = declared with
        {
            Desired = DesiredCluster.Remaining(desired.Name, members),
            Leaving = leaving,
            AssumesNewShards = true,
        };
        var removal = new RemovalRequest(DesiredCluster.Remaining(desired.Name, joined), leaving);
        var removalPlan = RemovalPlan.Plan(Only(observed, removal.Members), removal);
        if (removalPlan is RemovalResult.NotReady wait)
            return new RebalanceResult.NotReady(wait.Reason);
        if (removalPlan is RemovalResult.Refused refused)
            return new RebalanceResult.Refused(refused.Diagnostics);
        var steps = (removalPlan as RemovalResult.Steps)?.Items ?? [];
        var (views, _) = RemovalForecast.AfterSwitchovers(observed, ClusterLoad.Empty, request, steps);
        var counts = await OpenSlotReader.ReadAsync(nodes, views, cancellationToken);
        var withoutData = RebalancePlanner.Plan(views, ClusterLoad.Empty, counts, request);
        if (withoutData is RebalanceResult.Balanced && !request.DependsOnData)
            return withoutData;

        var load = await LoadReader.ReadAsync(nodes, observed, request.Method, cancellationToken);
        var (_, after) = RemovalForecast.AfterSwitchovers(observed, load, request, steps);
        return RebalancePlanner.Plan(views, after, counts, request);
    }

    private static ObservedCluster Only(ObservedCluster observed, IEnumerable<Member> members)
    {
        var byName = observed.Views.ToDictionary(view => view.Member.Name, StringComparer.Ordinal);
        return new ObservedCluster([.. members.Select(member => byName[member.Name])]);
    }
}
