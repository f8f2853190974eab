using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Previews;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// The comparison of a stack's Kubernetes objects with its state, before the preview. Pulumi only compares the program
/// with the state, so without a refresh it wouldn't revert what somebody has changed or deleted.
/// </summary>
/// <param name="Refusals">The reasons not to begin.</param>
/// <param name="Outdated">The objects for which the update needs a refresh: "Service orders".</param>
/// <param name="Effects">The drift that the provider can't report, because it can't read the state.</param>
internal sealed record DriftCheck(
    IReadOnlyList<Diagnostic> Refusals, IReadOnlyList<string> Outdated, IReadOnlyList<PreviewEffect> Effects)
{
    public static DriftCheck None { get; } = new([], [], []);

    /// <summary>
    /// The deployments in which reverting a change may lose writes, or for which that couldn't be checked. Only their
    /// Preflight can decide that, and ask for consent.
    /// </summary>
    public IReadOnlyList<string> NeedPreflight { get; init; } = [];

    /// <summary>The declared StatefulSets and Deployments that exist.</summary>
    public IReadOnlyList<LiveWorkload> Workloads { get; private init; } = [];

    /// <summary>Where each observed deployment runs, by the name of its component.</summary>
    public IReadOnlyDictionary<string, KubernetesSettings> Clusters { get; private init; } =
        new Dictionary<string, KubernetesSettings>();

    /// <summary>The declared objects of which kubectl owns fields.</summary>
    private IReadOnlyList<(string Deployment, ObservedObject Found)> Edited { get; init; } = [];

    /// <summary>The effects, with the fields that the steps of a preview remove, and the refusals to do so.</summary>
    public PreviewReport ReportFor(PreviewDocument preview)
    {
        var effects = Effects.ToList();
        var refusals = new List<string>();
        foreach (var (deployment, found) in Edited)
        {
            var step = preview.Steps.FirstOrDefault(step => step.Deployment == deployment && Rewrites(step, found));
            if (step is null || AddedFields.RemovedBy(step.NewInputs, found).ToList() is not [_, ..] removed)
                continue;

            var text = $"the update of {found} removes what kubectl has added: {string.Join(", ", removed)}";
            effects.Add(new(EffectKind.Drift, deployment, text));
            var staysLoadBalancer = PlannedStep.Text(step.NewInputs, "spec", "type") == "LoadBalancer";
            if (staysLoadBalancer && LoadBalancerPrivacy.Check(found, removed) is { } refusal)
                refusals.Add($"error: {refusal}");
        }

        return new() { Effects = effects, Refusals = refusals };

        static bool Rewrites(PlannedStep step, ObservedObject found) =>
            step.Op is "update" or "replace" && step.Declares(found);
    }

    /// <summary>Observes all deployments at the same time.</summary>
    public static async Task<DriftCheck> ObserveAsync(
        IEnumerable<DeployedComponent> deployments, CancellationToken cancellationToken)
    {
        var results = await Concurrently.SelectAsync(
            deployments, deployment => ObserveOneAsync(deployment, cancellationToken));
        return new(
            [.. results.SelectMany(check => check.Refusals)], [.. results.SelectMany(check => check.Outdated)],
            [.. results.SelectMany(check => check.Effects)])
        {
            NeedPreflight = [.. results.SelectMany(check => check.NeedPreflight)],
            Edited = [.. results.SelectMany(check => check.Edited)],
            Workloads = [.. results.SelectMany(check => check.Workloads)],
            Clusters = results.SelectMany(check => check.Clusters).DistinctBy(entry => entry.Key).ToDictionary(),
        };
    }

    public static DriftCheck From(string deployment, Declaration declaration, Observation observation)
    {
        var findings = DeploymentHealth.Evaluate(declaration, observation).Findings;
        var refusals = findings.Where(finding => finding.Action == UpAction.Refuse);
        var toRevert = findings.Where(finding => finding.Action is UpAction.Revert or UpAction.RevertWithConsent)
            .SelectMany(finding => finding.Subjects);
        var refreshable = declaration.Objects
            .Where(declared => declared.Applied is not null || Kinds.IsOptional(declared.Kind))
            .Select(declared => declared.ToString());
        var changes = findings.Where(
            finding => finding.Message.Is(HealthErrors.ObjectChanged) || finding.Message.Is(HealthErrors.FieldsAdded));
        var mayLoseWrites = findings.Any(finding => finding.Action == UpAction.RevertWithConsent);
        var existing = declaration.Objects.Select(declared => observation.Find(declared.Kind, declared.Name))
            .OfType<ObservedObject>().ToList();
        var edited = existing.Where(found => !found.KubectlFields.IsEmpty);
        var workloads = existing.Where(found => found.Kind is Kinds.StatefulSet or Kinds.Deployment);
        var isComplete = Kinds.Decisive.All(kind => observation.Knows(kind));
        return new(
            [.. refusals.Select(finding => finding.ToDiagnostic())], [.. refreshable.Intersect(toRevert)],
            [.. changes.Select(change => new PreviewEffect(EffectKind.Drift, deployment, change.ToString()))])
        {
            NeedPreflight = mayLoseWrites || !isComplete ? [deployment] : [],
            Edited = [.. edited.Select(found => (deployment, found))],
            Workloads = observation.Knows(Kinds.Pod) ? [.. workloads.Select(WithPods)] : [],
        };

        LiveWorkload WithPods(ObservedObject found) =>
            new(deployment, found, [.. observation.Pods.Where(pod => pod.Workload == found.Name)])
            {
                IsEdited = findings.Any(
                    finding => finding.Message.Is(HealthErrors.ObjectChanged) && finding.Subjects.Contains($"{found}")),
            };
    }

    private static async Task<DriftCheck> ObserveOneAsync(
        DeployedComponent deployment, CancellationToken cancellationToken)
    {
        // Without the identity, objects in another cluster could be mistaken for the deployment's objects.
        if (deployment is not { Location: { Identity: not null } location, Declaration: { } declaration })
            return None;
        try
        {
            var observation = await location.CreateObserver().ObserveObjectsAsync(declaration, cancellationToken);
            return From(deployment.ResourceName, declaration, observation) with
            {
                Clusters = new Dictionary<string, KubernetesSettings> { [deployment.ResourceName] = location.Settings },
            };
        }
        catch (Exception failure)
            when (failure is DiagnosticException || MissingAnswers.GaveNoAnswer(failure, cancellationToken))
        {
            // The provider makes the same observation in the preview, and reports why it fails.
            return None with { NeedPreflight = [deployment.ResourceName] };
        }
    }
}
