namespace RedisInfra.Model.Preflight;

/// <summary>
/// The keys of <see cref="PreflightSpec.Immutable"/>. They are stored, so they must stay as they are when an argument
/// is renamed: a key that only one side of an update has isn't compared.
/// </summary>
public static class ImmutableKeys
{
    public const string Name = "Name";
    public const string Namespace = "Namespace";
    public const string MasterName = "MasterName";
    public const string Workload = "Workload";
    public const string ClusterDomain = "ClusterDomain";
    public const string Storage = "Storage";
    public const string LogStorage = "LogStorage";

    /// <summary>The key for the storage of one ring of twemproxy.</summary>
    public static string StorageOf(string ring) => $"Storage of {ring}";

    /// <summary>The key for the class of a Service, for as long as its type is LoadBalancer.</summary>
    public static string LoadBalancerClassOf(string service) => $"LoadBalancerClass of {service}";
}
