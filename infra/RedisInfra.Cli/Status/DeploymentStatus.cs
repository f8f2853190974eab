using System.Text.RegularExpressions;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>
/// What <c>status</c> shows of a deployment. It keeps neither the state nor the observation, which contain passwords.
/// </summary>
internal sealed record DeploymentStatus(string Name, DeploymentHealth Health, IReadOnlyList<StatusTable> Tables)
{
    /// <summary>Null until the first update has recorded where the deployment is.</summary>
    public Target? Target { get; init; }

    /// <inheritdoc cref="DeployedComponent.ReadEndpoints"/>
    public IReadOnlyList<string> Endpoints { get; init; } = [];

    /// <summary>The <see cref="Observation.Time"/>; null if the deployment couldn't be observed.</summary>
    public DateTimeOffset? ObservedAt { get; init; }

    /// <summary>Null if the pods couldn't be read, or the deployment is stopped.</summary>
    public DeploymentTotals? Totals { get; init; }

    /// <summary>What the deployment lacks for production; null if the deployment couldn't be checked.</summary>
    public IReadOnlyList<ProductionGap>? Gaps { get; init; }

    /// <summary>Whether a Secret may differ from the state, so that the check needs the decrypted state.</summary>
    public bool HasDoubtfulSecrets { get; init; }

    /// <exception cref="DiagnosticException">RI4010: the deployment is in another Kubernetes cluster.</exception>
    public static async Task<DeploymentStatus> ReadAsync(
        DeployedComponent deployment, CancellationToken cancellationToken)
    {
        var status = await ObserveAsync(deployment, cancellationToken);
        if (deployment.Qualifier.Length > 0)
            status = status.WithQualifier(deployment.Qualifier);
        if (deployment.Location is not { } location)
            return status;
        return status with { Target = await Target.ResolveAsync(location, cancellationToken) };
    }

    /// <summary>The rules that write advice only know one deployment, so their commands have its bare name.</summary>
    internal static string QualifyCommands(string advice, string qualifier, string name) => Regex.Replace(
        advice, $@"redisinfra (backup |takeover )?[a-z]+ (?={Regex.Escape(name)}\b)", command => command + qualifier);

    /// <summary>Deployments with the same name also have pods with the same names, and equal findings.</summary>
    private DeploymentStatus WithQualifier(string qualifier)
    {
        var name = qualifier + Name;
        var findings = Health.Findings.Select(finding => finding with { Message = Qualify(finding.Message) });
        return this with
        {
            Name = name,
            Health = Health with { Findings = [.. findings] },
            Tables = [.. Tables.Select(table => table with { Name = qualifier + table.Name })],
        };

        Diagnostic Qualify(Diagnostic message)
        {
            var namesAPart = message.Where.Length > 0 && message.Where != Name;
            return message with
            {
                Where = namesAPart ? $"{name}: {message.Where}" : name,
                Remedy = QualifyCommands(message.Remedy, qualifier, Name),
            };
        }
    }

    private static async Task<DeploymentStatus> ObserveAsync(
        DeployedComponent deployment, CancellationToken cancellationToken)
    {
        if (deployment.FormatError is { } unreadable)
            return Unknown(deployment, [unreadable]);
        if (deployment is not { IsCreated: true, Location: { } location, Declaration: { } declaration })
        {
            var orphans = await FindOrphansAsync(deployment, cancellationToken);
            return Unknown(deployment, [CommandLineErrors.FirstUpdateUnfinished.At(deployment.Name), .. orphans]);
        }

        try
        {
            var observation = await location.CreateObserver().ObserveAsync(
                declaration, deployment.ReadLogins(), cancellationToken);
            var status = From(deployment, declaration, observation);
            return status with { Health = await AddTakeoverAsync(deployment, status.Health, cancellationToken) };
        }
        catch (Exception failure) when (PodLocation.IsUnreadable(failure, cancellationToken))
        {
            if (failure is DiagnosticException refusal)
                return Unknown(deployment, [.. refusal.Diagnostics, HealthErrors.ObjectsUnchecked.At(deployment.Name)]);

            var text = $"Kubernetes couldn't be asked: {failure.Message.TrimEnd('.')}.";
            return Unknown(deployment, [HealthErrors.ObjectsUnchecked.At(deployment.Name, text)]);
        }
    }

    /// <summary>A deletion that has stopped half way can leave pods without their StatefulSet.</summary>
    private static async Task<IEnumerable<Diagnostic>> FindOrphansAsync(
        DeployedComponent deployment, CancellationToken cancellationToken)
    {
        if (deployment is not { Location: { Identity: not null } location, Declaration: { } declaration })
            return [];
        try
        {
            var observation = await location.CreateObserver().ObserveObjectsAsync(declaration, cancellationToken);
            var orphans = OrphanRules.Find(new HealthContext(declaration, observation));
            return Finding.Merge(orphans).Select(finding => finding.ToDiagnostic());
        }
        catch (Exception failure) when (PodLocation.IsUnreadable(failure, cancellationToken))
        {
            // The status is unknown anyway.
            return [];
        }
    }

    /// <summary>The health that an observation shows, together with the progress of a takeover.</summary>
    public static Task<DeploymentHealth> EvaluateAsync(
        DeployedComponent deployment, Declaration declaration, Observation observation,
        CancellationToken cancellationToken) =>
        AddTakeoverAsync(deployment, Evaluate(deployment, declaration, observation), cancellationToken);

    public static DeploymentStatus From(DeployedComponent deployment, Declaration declaration, Observation observation)
    {
        var health = Evaluate(deployment, declaration, observation);
        return new(deployment.Name, health, new StatusTables(observation, health).Create(deployment, declaration))
        {
            ObservedAt = observation.Time,
            HasDoubtfulSecrets = health.Findings.Any(finding => finding.Message.Is(HealthErrors.StateOutdated))
                || deployment.ReadLogins().Any(login => !login.IsKnownFrom(observation)),
            Endpoints = deployment.ReadEndpoints(),
            Totals = declaration.IsStopped ? null : DeploymentTotals.From(declaration, observation),
            Gaps =
                [.. ProductionChecklist.FindGaps(declaration, observation, deployment.IsProtected, health.Predictions)],
        };
    }

    private static DeploymentHealth Evaluate(
        DeployedComponent deployment, Declaration declaration, Observation observation)
    {
        var health = DeploymentHealth.Evaluate(declaration, observation);
        var findings = FindUnfinished(deployment).Concat(UnfinishedRestarts.Find(declaration, observation))
            .Concat(health.Findings).Concat(NotesOnRecord(deployment));
        return health with { Findings = DeploymentHealth.Combine(findings).Findings };
    }

    /// <summary>The other findings show whatever an unfinished update has done to pods and servers.</summary>
    private static IEnumerable<Finding> NotesOnRecord(DeployedComponent deployment)
    {
        if (deployment.HasIncompleteRecord)
            yield return new(HealthLevel.Ok, HealthErrors.UpdateUnfinished.At("")) { Subjects = [deployment.Name] };
        if (!deployment.IsFromRecord)
            yield break;

        var drift = HealthErrors.ObjectsUnchecked.At(
            "", "Drift wasn't checked: only the Pulumi state shows whether a field of an object was changed by hand.",
            remedy: "To check that, run `redisinfra status --stack STACK` in the project's folder.");
        yield return new(HealthLevel.Ok, drift) { Subjects = [deployment.Name] };
    }

    /// <summary>After a rollback, all other findings are its consequences, and nobody should repair them.</summary>
    private static async Task<DeploymentHealth> AddTakeoverAsync(
        DeployedComponent deployment, DeploymentHealth health, CancellationToken cancellationToken)
    {
        var isHealthy = health.Level is HealthLevel.Ok or HealthLevel.AtRisk;
        var takeover = await CheckTakeoverAsync(deployment, isHealthy, cancellationToken);
        var isRolledBack = takeover.Any(finding => finding.Message.Is(TakeoverErrors.RolledBack));
        var findings = isRolledBack ? takeover : takeover.Concat(health.Findings);
        return health with { Findings = DeploymentHealth.Combine(findings).Findings };
    }

    private static IEnumerable<Finding> FindUnfinished(DeployedComponent deployment)
    {
        foreach (var part in deployment.UnfinishedParts)
            yield return new(HealthLevel.Unknown, CommandLineErrors.FirstUpdateUnfinished.At(part));
        if (deployment.HasUnfinishedResize)
        {
            const string Text = "An update has begun to add or remove servers, and hasn't finished.";
            yield return new(HealthLevel.AtRisk, HealthErrors.UpdateUnfinished.At(deployment.Name, Text));
        }
    }

    private static async Task<IReadOnlyList<Finding>> CheckTakeoverAsync(
        DeployedComponent deployment, bool isHealthy, CancellationToken cancellationToken)
    {
        if (deployment.FindTakeover() is not { } takeover)
            return [];
        try
        {
            return (await takeover.ReadProgressAsync(cancellationToken)).Findings(isHealthy);
        }
        catch (DiagnosticException failure) when (failure.Has(SharedErrors.RecordUnusable))
        {
            return [new(HealthLevel.Unknown, failure.Diagnostics[0])];
        }
        catch (IOException failure)
        {
            var text = $"The takeover couldn't be checked: {failure.Message.TrimEnd('.')}.";
            return [new(HealthLevel.Unknown, HealthErrors.ObjectsUnchecked.At(deployment.Name, text))];
        }
    }

    private static DeploymentStatus Unknown(DeployedComponent deployment, IEnumerable<Diagnostic> reasons) => new(
        deployment.Name, DeploymentHealth.Combine(reasons.Select(reason => new Finding(HealthLevel.Unknown, reason))),
        []);
}
