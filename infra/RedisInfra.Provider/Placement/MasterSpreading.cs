using Pulumi;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Placement;

/// <summary>
/// The last part of a Redis Cluster's Topology: spreads the masters, and gives the agents the table of zones with which
/// they keep the masters spread. Without that table, the agents don't spread masters.
/// </summary>
internal sealed class MasterSpreading(ProviderEnvironment environment, EngineLog log, Urn urn, ClusterInputs inputs)
{
    private const int MaxNamedSwitchovers = 12;

    private static readonly TimeSpan s_tableTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Null if the servers aren't on Kubernetes, or if the spec says nothing about spreading.</summary>
    private KubernetesSettings? Settings =>
        inputs is { Kubernetes.Deployment: not null, Spec.SpreadsMasters: not null } ? inputs.Kubernetes : null;

    private bool IsOn => inputs.Spec.SpreadsMasters is true;

    public async Task<bool> HasWorkAsync(INodes servers, ObservedCluster observed, CancellationToken cancellationToken)
    {
        if (Settings is not { } settings)
            return false;
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        if (!IsOn)
            return await HasTableAsync(client, settings, cancellationToken);
        var places = await MemberPlaces.ReadAsync(client, settings, inputs.Spec.Pods, cancellationToken);
        return places.IsTableOutdated
            || !(await places.CreateSpreader(servers).PlanAsync(observed, cancellationToken)).IsEmpty;
    }

    public async Task PreviewAsync(INodes servers, ObservedCluster observed, CancellationToken cancellationToken)
    {
        if (!IsOn || Settings is not { } settings)
            return;
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var places = await MemberPlaces.ReadAsync(client, settings, inputs.Spec.Pods, cancellationToken);
        if (places.IsTableOutdated)
            await log.InfoAsync(urn, "the agents learn the zones of their nodes");
        var plan = await places.CreateSpreader(servers).PlanAsync(observed, cancellationToken);
        if (plan.IsEmpty)
            return;
        await log.InfoAsync(
            urn, EffectKind.Data,
            $"switchovers spread the masters, and are planned again after any restarts: {Describe(plan)}");
    }

    /// <summary>A failure is only a warning, because the cluster works, and the agents try again.</summary>
    /// <param name="observed">The views of the members, which all agree.</param>
    /// <returns>Whether roles may have changed.</returns>
    public async Task<bool> RunAsync(INodes servers, ObservedCluster observed, CancellationToken cancellationToken)
    {
        if (Settings is not { } settings)
            return false;
        if (!IsOn)
        {
            await DeleteTableAsync(settings, cancellationToken);
            return false;
        }

        var done = new List<PlannedSwitchover>();
        var hasBegun = false;
        try
        {
            var places = await WriteTableAsync(settings, cancellationToken);
            var spreader = places.CreateSpreader(servers);
            var plan = await spreader.PlanAsync(observed, cancellationToken);
            hasBegun = !plan.IsEmpty;
            var client = await environment.OpenKubernetes(settings, cancellationToken);
            await spreader.RunAsync(client.Switchovers(environment), observed, plan, Report, cancellationToken);
        }
        catch (Exception exception) when (exception is RedisErrorException or DiagnosticException
            || MissingAnswers.GaveNoAnswer(exception, cancellationToken))
        {
            var why = FailureReason.From(exception);
            var text = $"The masters couldn't be spread over nodes and zones: {why.Text}.";
            await log.WarnAsync(urn, why.ToMessage(PlacementErrors.MastersNotSpread.At(inputs.Where, text)));
        }

        if (done.Count > 0)
            await log.InfoAsync(urn, $"switchovers have spread the masters: {Describe(done)}");
        return hasBegun;

        void Report(PlannedSwitchover step)
        {
            done.Add(step);
            log.Progress(urn, $"spreading the masters: {step}");
        }
    }

    private static string Describe(IEnumerable<PlannedSwitchover> switchovers) =>
        Amounts.List(switchovers.Select(step => $"{step}"), MaxNamedSwitchovers);

    private static async Task<bool> HasTableAsync(
        IKubeClient client, KubernetesSettings settings, CancellationToken cancellationToken) =>
        await client.GetAsync(MemberPlaces.SecretOf(settings), cancellationToken) is { } secret
        && DeploymentLabels.IsOf(secret, settings);

    /// <summary>A failure fails the update, because the agents would go on changing masters.</summary>
    private async Task DeleteTableAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        if (await HasTableAsync(client, settings, cancellationToken))
            await client.DeleteAsync(MemberPlaces.SecretOf(settings), cancellationToken);
    }

    private async Task<MemberPlaces> WriteTableAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        using var limit = new TimeLimit(s_tableTimeout, environment.Time, cancellationToken);
        var client = await environment.OpenKubernetes(settings, limit.Token);
        var places = await MemberPlaces.ReadAsync(client, settings, inputs.Spec.Pods, limit.Token);
        places = await places.WriteTableAsync(client, settings, limit.Token);
        if (places.Nodes is null && places.Unplaced.Any())
        {
            var text = $"The zones of {Amounts.List(places.Unplaced)} are unknown, so the masters are only spread "
                + "over nodes.";
            await log.WarnAsync(urn, PlacementErrors.ZonesUnknown.At(inputs.Where, text).ToString());
        }

        return places;
    }
}
