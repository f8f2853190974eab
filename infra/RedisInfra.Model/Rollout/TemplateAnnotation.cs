namespace RedisInfra.Model.Rollout;

/// <summary>The annotations by which a check sees whether pods will restart, and with what.</summary>
public static class TemplateAnnotation
{
    /// <summary>On a workload: the digest of the pod template that was applied.</summary>
    public const string Key = "redisinfra.io/template";

    /// <summary>On a pod: the digest of its configuration and scripts.</summary>
    public const string FilesKey = "redisinfra.io/config-digest";

    /// <summary>On the pod of a Redis server: the lines of redis.conf that follow from its memory limit.</summary>
    public const string BudgetKey = "redisinfra.io/memory-budget";

    /// <summary>On a pod: any value of the user's, who changes it to have an update restart the pod.</summary>
    public const string RestartKey = "redisinfra.io/restart";

    /// <summary>The declared seconds for which commands wait for the pod of a Job to start.</summary>
    public const string StartTimeoutKey = "redisinfra.io/start-timeout";

    /// <summary>The length of the first part of a template's digest, which only covers what needs a restart.</summary>
    public const int FixedDigestLength = 8;

    /// <summary>Whether two templates differ in no more than resources and what a running pod can be given.</summary>
    public static bool HaveSameFixedPart(string? digest, string? other) => digest is { Length: > FixedDigestLength }
        && other?.StartsWith(digest[..FixedDigestLength], StringComparison.Ordinal) is true;

    /// <summary>
    /// Whether a label or an annotation only changes with a restart. AppArmor annotations are immutable in a pod.
    /// </summary>
    public static bool IsFixed(string key) =>
        (key.StartsWith("redisinfra.io/", StringComparison.Ordinal) && key != BudgetKey)
        || key.StartsWith("container.apparmor.security.beta.kubernetes.io/", StringComparison.Ordinal);
}
