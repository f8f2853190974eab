using k8s.Models;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Makes the observations of a deployment, for <c>status</c>, the preview and <c>up</c>. It changes nothing. What it
/// can't read is a part of the observation, and not an exception.
/// </summary>
internal sealed class DeploymentObserver(ProviderEnvironment environment, KubernetesSettings settings)
{
    /// <summary>Only reads the Kubernetes objects, which is enough to know what <c>up</c> has to revert.</summary>
    public async Task<Observation> ObserveObjectsAsync(Declaration declaration, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var reader = new ObjectReader(client, settings.Namespace, environment.Time);
        return await reader.ReadAsync(declaration, cancellationToken);
    }

    /// <summary>
    /// Also asks the agents for the health of their servers. This is enough before an update, in which the resources
    /// Credentials and Topology compare the servers' settings and roles.
    /// </summary>
    public Task<Observation> ObserveWithAgentsAsync(Declaration declaration, CancellationToken cancellationToken) =>
        ReadAsync(declaration, topologies: [], findsDrift: false, cancellationToken);

    /// <summary>Observes everything: also the servers' users and settings, and the given topologies.</summary>
    public Task<Observation> ObserveAsync(
        Declaration declaration, IEnumerable<TopologyLogin> topologies, CancellationToken cancellationToken) =>
        ReadAsync(declaration, topologies, findsDrift: true, cancellationToken);

    private async Task<Observation> ReadAsync(
        Declaration declaration, IEnumerable<TopologyLogin> topologies, bool findsDrift,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var reader = new ObjectReader(client, settings.Namespace, environment.Time);
        var observation = await reader.ReadAsync(declaration, cancellationToken);
        if (!observation.Knows(Kinds.Pod) || declaration.IsStopped)
            return observation;

        var connector = new NodeAwareConnector(new PodConnector(client), observation, environment.Time);
        var roster = new PodRoster(declaration, observation.Pods);
        var own = roster.All.Select(pod => pod.Name).ToHashSet();
        var withAgent = reader.Pods.Where(pod => own.Contains(pod.Name()) && HasRunningAgent(pod))
            .ToDictionary(pod => pod.Name());
        var declaredPods = reader.Pods.IntersectBy(roster.Declared.Select(pod => pod.Name), pod => pod.Name());
        observation = ServedCertificates.AddTo(observation, declaration, declaredPods);

        var asked = observation.Pods.Where(pod => withAgent.ContainsKey(pod.Name))
            .ToDictionary(pod => pod.Name, pod => (pod, withAgent[pod.Name]));
        var agents = new AgentReader(connector, reader, asked, environment.Time) { FindsDrift = findsDrift };
        var servers = new ServerReader(agents, reader, environment.Time);
        var views = Concurrently.SelectAsync(topologies, topology => servers.ReadAsync(topology, cancellationToken));
        var pods = Task.WhenAll(observation.Pods.Select(pod => agents.AskAsync(pod, views, cancellationToken)));
        await Task.WhenAll(pods, views);
        observation = observation with { Pods = [.. await pods], Topologies = [.. await views] };
        var needsSupply = observation.Knows(Kinds.Node) && PlacementFindings.NeedsSupply(declaration, observation);
        return needsSupply ? await reader.AddSupplyAsync(observation, roster, cancellationToken) : observation;
    }

    /// <summary>Exporters and HAProxy have no agent, and Kubernetes says why a pod is still pending.</summary>
    private static bool HasRunningAgent(V1Pod pod) =>
        PodAgent.ContainerIn(pod.Spec) is not null && pod.Status?.Phase == "Running";
}

/// <summary>A topology of a deployment, and what is needed to ask its servers.</summary>
/// <param name="Spec">The input record of its Topology resource, with complete hosts.</param>
/// <param name="Access">The provider's login.</param>
/// <param name="CaSecret">The Secret with the servers' CA; null without TLS.</param>
internal sealed record TopologyLogin(object Spec, ClusterAccess Access, string? CaSecret)
{
    /// <summary>The Redis Cluster with the members that an unfinished update adds; null if none is added.</summary>
    public ClusterSpec? GrownCluster { get; init; }

    /// <summary>The Secret that has the password if <see cref="Access"/> lacks it; null for ZooKeeper.</summary>
    public string? PasswordSecret { get; init; }

    /// <summary>The login, with the password from the <see cref="PasswordSecret"/> if it has none.</summary>
    public ClusterAccess AccessWith(V1Secret? secret) =>
        Access with { Password = Access.Password ?? secret?.Strings().Find(PodLayout.ProviderPassword) };

    /// <summary>Whether the password needs no Secret, or that Secret is as our provider has written it.</summary>
    public bool IsKnownFrom(Observation observation) =>
        PasswordSecret is null || observation.Find(Kinds.Secret, PasswordSecret) is { IsEditedAfterProvider: false };
}
