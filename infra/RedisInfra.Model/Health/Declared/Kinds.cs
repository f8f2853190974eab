namespace RedisInfra.Model.Health.Declared;

/// <summary>The kinds of Kubernetes objects that an observation reads.</summary>
public static class Kinds
{
    public const string StatefulSet = "StatefulSet";
    public const string Deployment = "Deployment";
    public const string ReplicaSet = "ReplicaSet";
    public const string Service = "Service";
    public const string Secret = "Secret";
    public const string ServiceAccount = "ServiceAccount";
    public const string CronJob = "CronJob";
    public const string Budget = "PodDisruptionBudget";
    public const string Pvc = "PersistentVolumeClaim";
    public const string Volume = "PersistentVolume";
    public const string Pod = "Pod";
    public const string Node = "Node";
    public const string Job = "Job";
    public const string EndpointSlice = "EndpointSlice";
    public const string ServiceMonitor = "ServiceMonitor";
    public const string PrometheusRule = "PrometheusRule";

    /// <summary>The kinds without which it isn't known whether an update loses writes.</summary>
    public static IReadOnlyList<string> Decisive { get; } = [Pod, StatefulSet, Deployment, Service];

    /// <summary>The group and version in which a kind is read.</summary>
    public static string ApiVersionOf(string kind) => kind switch
    {
        StatefulSet or Deployment or ReplicaSet => "apps/v1",
        CronJob or Job => "batch/v1",
        Budget => "policy/v1",
        EndpointSlice => "discovery.k8s.io/v1",
        "NetworkPolicy" => "networking.k8s.io/v1",
        ServiceMonitor or PrometheusRule => "monitoring.coreos.com/v1",
        _ => "v1",
    };

    /// <summary>Whether the kind belongs to an operator, without which its objects aren't created.</summary>
    public static bool IsOptional(string kind) => kind is ServiceMonitor or PrometheusRule;

    /// <summary>Whether the kind has no namespace, so that many users aren't allowed to read it.</summary>
    public static bool IsClusterWide(string kind) => kind is Node or Volume;

    /// <summary>The name of a kind in RBAC rules: "networkpolicies".</summary>
    public static string ResourceOf(string kind) =>
        kind.EndsWith('y') ? $"{kind[..^1].ToLowerInvariant()}ies" : $"{kind.ToLowerInvariant()}s";
}
