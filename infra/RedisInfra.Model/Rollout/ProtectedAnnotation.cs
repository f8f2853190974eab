namespace RedisInfra.Model.Rollout;

/// <summary>
/// The annotation of the ConfigMap NAME-mark which says that the deployment is protected. That ConfigMap is the first
/// object that an update changes, so the protection also holds if the update fails before Pulumi has protected the
/// other resources.
/// </summary>
public static class ProtectedAnnotation
{
    /// <summary>The key of the annotation. Its value doesn't matter.</summary>
    public const string Key = "redisinfra.io/protected";
}
