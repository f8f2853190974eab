using System.Collections.Concurrent;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Wraps the operations of all resources. It records the identity of a resource's Kubernetes cluster in the resource's
/// outputs, and refuses to act on a different cluster, or on a cluster whose identity can't be read (ADR 0021).
/// </summary>
/// <param name="environment">An environment without pins, because the guard must see which cluster answers.</param>
internal sealed class IdentityGuard(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>
    /// The name of the output with the cluster's identity. Every resource in a Kubernetes cluster has this output.
    /// </summary>
    public const string Output = "clusterIdentity";

    /// <summary>The time in which Kubernetes gives a new namespace its ServiceAccount.</summary>
    private static readonly TimeSpan s_accountTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The time limit for reading the identity. It is longer than a login may take.</summary>
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The identity that each Kubernetes cluster must have during this run. Each connection reads the kubeconfig again,
    /// and somebody may select another context while an update runs.
    /// </summary>
    private readonly ConcurrentDictionary<KubeTarget, string> _pins = new();

    /// <summary>The identity of a cluster, or the findings that say why it can't be read.</summary>
    private sealed record Observation(ClusterIdentity? Found, IReadOnlyList<Diagnostic>? Unread)
    {
        public ClusterIdentity Answer => Found ?? throw new UnreachableException(Unread!);
    }

    /// <summary>Opens the Kubernetes API, and refuses a cluster that doesn't have the pinned identity.</summary>
    public Task<IKubeClient> OpenPinnedAsync(KubernetesSettings settings, CancellationToken cancellationToken) =>
        environment.OpenKubernetes(settings with { Identity = PinOf(settings) }, cancellationToken);

    /// <summary>
    /// Runs a diff, which must also work while the cluster is unreachable. If the identity can't be read, the Preflight
    /// is reported as changed. All resources of a component wait for the Preflight, and its update fails unless the
    /// identity can be read by then.
    /// </summary>
    public async Task<DiffResponse> DiffAsync(
        DiffRequest request, Func<Task<DiffResponse>> diff, CancellationToken cancellationToken)
    {
        if (Recorded(request.OldOutputs) is not { } state)
            return await diff();
        if (KubernetesSettings.In(request.NewInputs) is not { } declared)
            return await diff();

        var (old, recorded) = state;
        var expected = ClusterFate.Successor(recorded);
        var isPreflight = request.Type == ObjectSchema.For<Components.Preflight>().Token;
        var settings = declared with { Namespace = old.Namespace };
        var observed = await ObserveAsync(settings, expected, Timeouts.Read, cancellationToken);
        if (observed.Found is { } found && found.Uid != expected)
        {
            var isCorrected = isPreflight && settings.Target != old.Target && await FailedCreation.IsProvedAsync(
                environment, old with { Identity = recorded },
                DeploymentNeeds.From(request.OldOutputs), cancellationToken);
            if (!isCorrected && !ClusterFate.IsGone(recorded))
                found.Require(expected);
            _pins.TryRemove(settings.Target, out _);
            return new DiffResponse { Changes = true, Replaces = ["kubernetes"] };
        }

        Pin(old, settings, expected);
        var response = await diff();
        if (isPreflight && observed.Unread is { } unread)
            await log.WarnAsync(request.Urn, EffectKind.Unknown, string.Join('\n', unread));
        if (expected != recorded || (isPreflight && observed.Unread is not null))
            response.Changes = true;
        return response;
    }

    /// <summary>Creates or updates a resource.</summary>
    /// <param name="inputs">The new inputs.</param>
    /// <param name="oldOutputs">The outputs of the last update; empty for a new resource.</param>
    /// <param name="preview">Whether this is a preview.</param>
    /// <param name="apply">
    /// Creates or updates the resource, and returns the outputs, to which the identity is added.
    /// </param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task ApplyAsync(
        PropertyBag inputs, PropertyBag oldOutputs, bool preview,
        Func<Task<IDictionary<string, PropertyValue>>> apply, CancellationToken cancellationToken)
    {
        if (preview || KubernetesSettings.In(inputs) is not { } settings)
        {
            var outputs = await apply();
            if (oldOutputs.Find(Output) is { } kept)
                outputs[Output] = kept;
            return;
        }

        string? identity = null;
        if (Recorded(oldOutputs) is { } state)
        {
            var (old, recorded) = state;
            var expected = ClusterFate.Successor(recorded);
            var before = settings with { Namespace = old.Namespace };
            (await ObserveAsync(before, expected, s_answerTimeout, cancellationToken)).Answer.Require(expected);
            Pin(old, before, expected);
            if (old.Namespace == settings.Namespace)
                identity = expected;
        }

        // The identity may still be null after this line: a Preflight may have to create its namespace first.
        identity ??= await AdoptAsync(settings, cancellationToken);
        var newOutputs = await apply();
        newOutputs[Output] = new PropertyValue(identity ?? await WaitAsync(settings, cancellationToken));
    }

    public async Task<ReadResponse> ReadAsync(
        ReadRequest request, Func<Task<ReadResponse>> read, CancellationToken cancellationToken)
    {
        if (Recorded(request.Outputs) is not { } state)
            return await read();
        var (settings, recorded) = state;
        if (!await IsThereAsync(settings, recorded, forgetsUnreachable: false, cancellationToken))
            return new ReadResponse { Id = "" };
        var response = await read();
        if (response is { Id.Length: > 0, Outputs: { } outputs })
        {
            response.Outputs = new Dictionary<string, PropertyValue>(outputs)
            {
                [Output] = new(ClusterFate.Successor(recorded)),
            };
        }

        return response;
    }

    public async Task DeleteAsync(DeleteRequest request, Func<Task> delete, CancellationToken cancellationToken)
    {
        if (Recorded(request.OldOutputs) is not { } state
            || await IsThereAsync(state.Settings, state.Identity, ClusterFate.ForgetsUnreachable, cancellationToken))
        {
            await delete();
        }
    }

    /// <summary>Whether new inputs lead to the cluster and the namespace that a resource has recorded.</summary>
    public bool IsSameCluster(PropertyBag oldOutputs, PropertyBag inputs)
    {
        if (Recorded(oldOutputs) is not { } state || KubernetesSettings.In(inputs) is not { } settings)
            return true;
        return settings.Target == state.Settings.Target || PinOf(settings) == ClusterFate.Successor(state.Identity);
    }

    /// <summary>
    /// True if the settings lead to the recorded cluster. False if the user has said that the cluster is gone, or that
    /// an unreachable cluster may be forgotten. Throws in all other cases.
    /// </summary>
    private async Task<bool> IsThereAsync(
        KubernetesSettings settings, string recorded, bool forgetsUnreachable, CancellationToken cancellationToken)
    {
        var expected = ClusterFate.Successor(recorded);
        var observed = await ObserveAsync(settings, expected, s_answerTimeout, cancellationToken);
        var mayForget = ClusterFate.IsGone(recorded) || (forgetsUnreachable && observed.Found is null);
        if (observed.Found?.Uid != expected && mayForget)
            return false;
        observed.Answer.Require(expected);
        _pins[settings.Target] = expected;
        return true;
    }

    /// <summary>
    /// Reads and pins the identity for a resource that has recorded none. It must match the identity that other
    /// resources have pinned in this run. Null if the namespace or its ServiceAccount doesn't exist yet.
    /// </summary>
    private async Task<string?> AdoptAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var expected = PinOf(settings);
        var found = (await ObserveAsync(settings, expected, s_answerTimeout, cancellationToken)).Answer;
        if (expected is not null)
            found.Require(expected);
        if (found.Uid is not null)
            _pins[settings.Target] = found.Uid;
        return found.Uid;
    }

    private async Task<string> WaitAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var wait = new Wait(
            "the namespace to get its ServiceAccount", s_accountTimeout, s_pollInterval, environment.Time);
        do
        {
            if (await AdoptAsync(settings, cancellationToken) is { } identity)
                return identity;
        }
        while (await wait.TryPauseAsync(cancellationToken));

        throw new UnreachableException(ClusterIdentity.Unread(
            settings.Namespace, "the namespace doesn't exist, or has no ServiceAccount \"default\""));
    }

    private async Task<Observation> ObserveAsync(
        KubernetesSettings settings, string? expected, TimeSpan timeout, CancellationToken cancellationToken)
    {
        IReadOnlyList<Diagnostic>? unread = null;
        var found = await environment.AskAsync(
            timeout,
            async deadline =>
            {
                var client = await environment.OpenKubernetes(settings, deadline);
                return await client.IdentityAsync(deadline);
            },
            why =>
            {
                unread = [ClusterIdentity.Unread(settings.Namespace, why.Text, expected), .. why.Findings];
                return Task.CompletedTask;
            },
            cancellationToken);
        return new Observation(found, unread);
    }

    private string? PinOf(KubernetesSettings settings) => _pins.GetValueOrDefault(settings.Target) ?? settings.Identity;

    /// <summary>Pins the identity for the old and the new settings, because an update connects with both.</summary>
    private void Pin(KubernetesSettings old, KubernetesSettings settings, string identity)
    {
        _pins[old.Target] = identity;
        _pins[settings.Target] = identity;
    }

    private static (KubernetesSettings Settings, string Identity)? Recorded(PropertyBag outputs)
    {
        if (outputs.Text(Output) is not { } identity)
            return null;
        return KubernetesSettings.In(outputs) is { } settings ? (settings, identity) : null;
    }
}
