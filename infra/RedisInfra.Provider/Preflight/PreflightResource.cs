using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// redisinfra:index:Preflight: comes before all other objects of a component. Its check makes sure that the cluster has
/// what those objects need, and its state records what was already checked. It creates the namespace on request, but
/// never deletes the namespace, because that would delete the PVCs and everything else in it. The Preflight is deleted
/// last, together with all <see cref="LeftoverObjects"/>.
/// </summary>
internal sealed class PreflightResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Preflight, PreflightSpec>
{
    private readonly OutsideChanges _outsideChanges = new(environment, log);
    private readonly SupplyCheck _supply = new(environment, log);
    private readonly PreflightCheck _check = new(environment, log);
    private readonly ConcurrentDictionary<(KubeTarget Target, string Name), Urn> _declared = new();

    /// <summary>
    /// Checks a new deployment here, and not in Check. The engine stops at the first Check that fails, but runs
    /// creations in parallel, so the findings of all new deployments are reported together.
    /// </summary>
    public override async Task<CreateResponse> CreateAsync(
        CreateRequest request, CancellationToken cancellationToken)
    {
        if (request.Inputs.Read<Declaration>(Declaration.InputName) is { IsStopped: true })
        {
            throw new DiagnosticException(StopErrors.Unfinished.At(
                DeploymentNeeds.From(request.Inputs).Subject, "A deployment can't be created as stopped."));
        }

        var findings = await _check.RunAsync(request.Urn, PropertyBag.Empty, request.Inputs, cancellationToken);
        if (findings.Count > 0)
            throw new DiagnosticException([.. findings]);
        await _supply.WarnAsync(request.Urn, PropertyBag.Empty, request.Inputs, cancellationToken);
        return await base.CreateAsync(request, cancellationToken);
    }

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, SpecInputs<PreflightSpec>? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var bag = request.NewInputs.Remove(ForcedUpdate.Name);
        if (FindDuplicate(request) is { } duplicate)
            failures.Add(new CheckFailure("", $"{duplicate}"));
        if (failures.Count == 0)
        {
            bag = await RequirableKeys.AddAsync(environment, request.OldInputs, bag, cancellationToken);
            bag = FormerSets.Add(request.OldInputs, bag);
        }

        if (request.OldInputs.IsEmpty || failures.Count > 0)
            return bag;

        // Findings name the component's argument, which users know, and no property of this resource: the engine prints
        // values of nested properties as nil.
        var findings = await _check.RunAsync(request.Urn, request.OldInputs, request.NewInputs, cancellationToken);
        failures.AddRange(findings.Select(finding => new CheckFailure("", finding.ToString())));
        if (failures.Count == 0 && FindMovedObjects(request) is { } moved)
            failures.Add(new CheckFailure("", $"{moved}"));
        if (failures.Count > 0)
            return bag;

        await _supply.WarnAsync(request.Urn, request.OldInputs, bag, cancellationToken);
        var refusals = await _outsideChanges.ReviewAsync(request.Urn, request.OldInputs, bag, cancellationToken);
        failures.AddRange((refusals ?? []).Select(refusal => new CheckFailure("", refusal.ToString())));
        return refusals is null ? ForcedUpdate.Request(bag, request.OldInputs) : bag;
    }

    /// <summary>A change of the namespace is an update, never a replacement.</summary>
    public override DiffResponse Diff(DiffRequest request)
    {
        var changed = PropertyValues.Changes(BaselineOf(request), request.NewInputs);
        return new DiffResponse { Changes = changed.Count > 0, Diffs = changed };
    }

    protected override async Task RunAsync(
        Change<SpecInputs<PreflightSpec>> change, CancellationToken cancellationToken)
    {
        var needs = DeploymentNeeds.From(change.Inputs.Bag);
        var old = change.OldInputs is null ? null : DeploymentNeeds.From(change.OldInputs.Bag);
        if (needs.Kubernetes is not { } settings)
            return;
        if (needs.CreatesNamespace)
            await EnsureNamespaceAsync(needs.Subject, settings, cancellationToken);
        if (LostState.IsPossible(old?.Kubernetes, settings)
            && await LostState.FindAsync(environment, needs, cancellationToken) is { } lost)
        {
            throw new DiagnosticException(lost);
        }

        // Check passes if the cluster doesn't answer, so the update looks for conflicts again.
        if (await ForeignObjects.FindAsync(environment, old, needs, cancellationToken) is [_, ..] conflicts)
            throw new DiagnosticException([.. conflicts]);

        // An adopted deployment has no last declaration, so it is compared with the new one.
        if (LostState.IsPossible(old?.Kubernetes, settings) && LostState.IsAdopted(settings))
            await RefuseLossesAsync(change.Urn, change.Inputs.Bag, change.Inputs.Bag, cancellationToken);
        if (change.OldInputs is { } oldInputs && change.Inputs.Bag.ContainsKey(ForcedUpdate.Name))
            await RefuseLossesAsync(change.Urn, oldInputs.Bag, change.Inputs.Bag, cancellationToken);
    }

    protected override async Task RemoveAsync(
        Urn urn, SpecInputs<PreflightSpec> inputs, CancellationToken cancellationToken)
    {
        await new LeftoverObjects(environment, log)
            .DeleteAsync(urn, DeploymentNeeds.From(inputs.Bag), cancellationToken);
        await FormerSets.ReportPvcsAsync(environment, log, urn, inputs.Bag, cancellationToken);
    }

    private static Diagnostic? FindMovedObjects(CheckRequest request)
    {
        return OwnerRules.Check(
            DeploymentNeeds.From(request.NewInputs).Subject, OwnersIn(request.OldInputs), OwnersIn(request.NewInputs));

        static Dictionary<string, Owner> OwnersIn(PropertyBag inputs) =>
            inputs.Read<Dictionary<string, Owner>>(Owner.InputName) ?? [];
    }

    /// <summary>In other languages than C#, each component is constructed alone, and can't see the others.</summary>
    private Diagnostic? FindDuplicate(CheckRequest request)
    {
        if (KubernetesSettings.In(request.NewInputs) is not { Deployment: { } name } settings)
            return null;
        if (_declared.GetOrAdd((settings.Target, name), request.Urn).Equals(request.Urn))
            return null;
        return ArgumentErrors.Duplicate.At(
            DeploymentNeeds.From(request.NewInputs).Subject,
            $"The stack has another deployment \"{name}\" in namespace \"{settings.Namespace}\".",
            remedy: "Give the component that isn't deployed yet another name or another namespace.");
    }

    /// <summary>Unlike a check, an update needs an answer, because the next steps revert what differs.</summary>
    private async Task RefuseLossesAsync(
        Urn urn, PropertyBag oldInputs, PropertyBag newInputs, CancellationToken cancellationToken)
    {
        var refusals = await _outsideChanges.ReviewAsync(urn, oldInputs, newInputs, cancellationToken);
        if (refusals is null)
        {
            throw new UnreachableException(HealthErrors.ObjectsUnchecked.At(
                DeploymentNeeds.From(newInputs).Subject,
                "It isn't known whether the update would revert changes that were made by hand."));
        }

        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);
    }

    private async Task EnsureNamespaceAsync(
        string subject, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var manifest = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Namespace",
            ["metadata"] = new JsonObject
            {
                ["name"] = settings.Namespace,
                ["labels"] = new JsonObject { [CommonLabels.ManagedBy] = CommonLabels.Manager },
            },
        };
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var address = new KubeObjectRef("v1", "Namespace", "", settings.Namespace);
        try
        {
            if (await client.GetAsync(address, cancellationToken) is null)
                await client.WriteAsync(manifest, settings, cancellationToken);
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(KubernetesErrors.RequestFailed.At(
                subject, $"Namespace \"{settings.Namespace}\" couldn't be created: {exception.Message.TrimEnd('.')}.",
                remedy: "Ask somebody with that RBAC permission to create it, and remove createNamespace."));
        }
    }
}
