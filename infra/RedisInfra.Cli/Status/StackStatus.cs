using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>The status of all deployments of a stack or namespace.</summary>
internal sealed record StackStatus(IReadOnlyList<DeploymentStatus> Deployments)
{
    /// <summary>The findings of all deployments. A shared cause, such as a dead node, is listed once.</summary>
    public DeploymentHealth Health { get; init; } =
        DeploymentHealth.Combine(Deployments.SelectMany(deployment => deployment.Health.Findings));

    /// <summary>When the check began, on the clock of the Kubernetes cluster if that could be asked.</summary>
    public DateTimeOffset CheckedAt { get; } =
        Deployments.Min(deployment => deployment.ObservedAt) ?? TimeProvider.System.GetUtcNow();

    public int ExitCode => Health.Level switch
    {
        HealthLevel.Ok => ExitCodes.Done,
        HealthLevel.AtRisk => ExitCodes.AtRisk,
        HealthLevel.Unknown => ExitCodes.Unknown,
        _ => ExitCodes.Failed,
    };

    /// <summary>The status if not even the deployments are known.</summary>
    public static StackStatus Unknown(IEnumerable<Diagnostic> reasons) => new([])
    {
        Health = DeploymentHealth.Combine(reasons.Select(reason => new Finding(HealthLevel.Unknown, reason))),
    };

    /// <summary>Reads the status of all deployments at the same time.</summary>
    public static async Task<StackStatus> ReadAsync(
        IEnumerable<DeployedComponent> deployments, CancellationToken cancellationToken)
    {
        var statuses = await Concurrently.SelectAsync(
            deployments, deployment => DeploymentStatus.ReadAsync(deployment, cancellationToken));
        return new StackStatus(statuses);
    }
}
