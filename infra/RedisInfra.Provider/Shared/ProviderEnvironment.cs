using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Shared;

namespace RedisInfra.Provider.Shared;

/// <summary>The provider's environment, which tests replace.</summary>
/// <param name="Time">The clock.</param>
/// <param name="OpenKubernetes">Opens the Kubernetes API. Clients are shared, so nobody disposes of them.</param>
/// <param name="EngineGone">Cancelled when the engine has ended.</param>
internal sealed record ProviderEnvironment(
    TimeProvider Time,
    Func<KubernetesSettings, CancellationToken, Task<IKubeClient>> OpenKubernetes, CancellationToken EngineGone)
{
    /// <summary>The file in which plans travel from a preview to an update.</summary>
    public PlanFile PlanFile { get; init; } = new();

    /// <summary>The resources that the program of this run has declared so far.</summary>
    public DeclaredResources Declared { get; } = new();

    /// <summary>Whether an uneven fill causes no update, also with a balance by bytes.</summary>
    public bool IgnoresFill { get; init; }

    /// <summary>The version of the command line that runs Pulumi; null for plain Pulumi.</summary>
    public string? ToolVersion { get; init; }

    /// <summary>The environment of this machine.</summary>
    public static ProviderEnvironment System(CancellationToken engineGone) =>
        new(TimeProvider.System, OpenSharedAsync, engineGone)
        {
            PlanFile = new(
                Variable(SavedPlan.SaveVariable) ?? DefaultPlanPath.Prepare(), Variable(SavedPlan.FollowVariable)),
            IgnoresFill = Variable(FillSwitch.Variable) is not null,
            ToolVersion = Variable(ProviderRelease.ToolVariable),
        };

    public static async Task<IKubeClient> OpenSharedAsync(
        KubernetesSettings settings, CancellationToken cancellationToken) =>
        await KubeClient.ShareAsync(settings.Target, cancellationToken);

    /// <summary>The entries of a variable, which are separated by commas.</summary>
    public static string[] VariableEntries(string variable) => (Environment.GetEnvironmentVariable(variable) ?? "")
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
