namespace RedisInfra.Model.Rollout;

/// <summary>The annotations by which a check sees whether pods will restart, and with what.</summary>
public static class TemplateAnnotation
{
    /// <summary>On a workload: "name@digest" of the pod template that was applied.</summary>
    public const string Key = "redisinfra.io/template";

    /// <summary>On a pod: the digest of its configuration and scripts.</summary>
    public const string FilesKey = "redisinfra.io/config-digest";

    /// <summary>The declared seconds for which commands wait for the pod of a Job to start.</summary>
    public const string StartTimeoutKey = "redisinfra.io/start-timeout";
}
