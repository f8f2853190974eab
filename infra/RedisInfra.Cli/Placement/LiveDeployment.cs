using k8s.Models;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Placement;

/// <summary>A deployment, with an open connection to its Kubernetes cluster.</summary>
internal sealed class LiveDeployment(
    DeployedComponent deployed, PodLocation location, Declaration declaration, KubeClient client) : IAsyncDisposable
{
    /// <inheritdoc cref="DeployedComponent.QualifiedName"/>
    public string Name => deployed.QualifiedName;

    /// <inheritdoc cref="DeployedComponent.Qualifier"/>
    public string Qualifier => deployed.Qualifier;

    public string Namespace => location.Namespace;

    public Declaration Declaration => declaration;

    /// <summary>How long to wait for a pod to become ready.</summary>
    public TimeSpan StartTimeout => declaration.StartTimeout ?? ReadinessOptions.DefaultTimeout;

    /// <summary>Whether all of its servers are declared as caches, which may lose any key.</summary>
    public bool IsCache => deployed.Restores.All(
        restore => Consent.Words(restore.Spec.Settings.Restore!.AllowDataLoss).Contains(Consent.Always));

    /// <inheritdoc cref="DeployedComponent.HasIncompleteRecord"/>
    public bool HasIncompleteRecord => deployed.HasIncompleteRecord;

    public KubeClient Client => client;

    public KubernetesSettings Settings => location.Settings with { Deployment = deployed.Name };

    /// <exception cref="DiagnosticException">The state lacks the servers, or the cluster is another one.</exception>
    public static async Task<LiveDeployment> OpenAsync(DeployedComponent deployed, CancellationToken cancellationToken)
    {
        if (deployed.FormatError is { } unreadable)
            throw new DiagnosticException(unreadable);
        if (deployed is not { IsCreated: true, Location: { } location, Declaration: { } declaration })
            throw new DiagnosticException(CommandLineErrors.FirstUpdateUnfinished.At(deployed.QualifiedName));
        deployed.RequireStarted();
        // A stopped declaration names no pods, so the servers that still run couldn't be observed.
        if (declaration.IsStopped)
        {
            throw new DiagnosticException(
                StopErrors.Stopped.At(deployed.QualifiedName, "The deployment is partly stopped."));
        }
        return new(deployed, location, declaration, await location.ConnectAsync(cancellationToken));
    }

    /// <summary>Asks Kubernetes, the agents and the servers. It doesn't wait for nodes that aren't ready.</summary>
    public async Task<Observation> ObserveAsync(CancellationToken cancellationToken)
    {
        var observation = await location.CreateObserver().ObserveAsync(
            declaration, deployed.ReadLogins(), cancellationToken);
        if (!observation.Knows(Kinds.Pod))
            throw new DiagnosticException(HealthErrors.ObjectsUnchecked.At(Name, "The pods couldn't be listed."));
        return observation;
    }

    /// <summary>Judges an observation as <c>status</c> does.</summary>
    public Task<DeploymentHealth> EvaluateAsync(Observation observation, CancellationToken cancellationToken) =>
        DeploymentStatus.EvaluateAsync(deployed, declaration, observation, cancellationToken);

    /// <summary>Only asks Kubernetes.</summary>
    public Task<Observation> ObserveObjectsAsync(CancellationToken cancellationToken) =>
        location.CreateObserver().ObserveObjectsAsync(declaration, cancellationToken);

    /// <summary>The declared pods. Other pods with the deployment's labels may belong to somebody else.</summary>
    public IReadOnlyList<ObservedPod> PodsIn(Observation observation) =>
        new PodRoster(declaration, observation.Pods).Declared;

    public Task<NodeCensus> ReadCensusAsync(Observation observation, CancellationToken cancellationToken) =>
        NodeCensusReader.ReadAsync(client, Namespace, PodsIn(observation), cancellationToken);

    /// <summary>Asks the agent in a pod. If there is no answer, the reply says why.</summary>
    public async Task<AgentReply> CallAsync(string pod, AgentCall call, CancellationToken cancellationToken)
    {
        if (await client.GetAsync<V1Pod>(Namespace, pod, cancellationToken) is not { } model)
            return new(AgentOutcome.Unavailable, "the pod doesn't exist");
        return await location.CallAsync(client, PodAgent.From(model), call, cancellationToken);
    }

    /// <summary>Makes switchovers with the deployment's agents.</summary>
    public AgentSwitchover Switchovers => new(CallAsync, TimeProvider.System);

    /// <summary>Opens connections to the members of a deployment that is a Redis Cluster.</summary>
    public async Task<ClusterConnections> ConnectToMembersAsync(CancellationToken cancellationToken)
    {
        var login = deployed.ReadLogins().Single();
        var connector = await new PodConnector(client, Namespace).WithTlsAsync(login.CaSecret, cancellationToken);
        var secret = await client.GetAsync<V1Secret>(Namespace, login.PasswordSecret!, cancellationToken);
        return new ClusterConnections(connector, login.AccessWith(secret));
    }

    public ValueTask DisposeAsync() => client.DisposeAsync();
}
