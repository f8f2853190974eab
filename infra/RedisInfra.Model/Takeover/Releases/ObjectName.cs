namespace RedisInfra.Model.Takeover.Releases;

/// <summary>Identifies a Kubernetes object within its namespace.</summary>
public sealed record ObjectName(string Kind, string Name)
{
    /// <summary>Whether the object is a pod, or one of Kubernetes' own kinds that create pods.</summary>
    public bool IsWorkload => Kind is "StatefulSet" or "Deployment" or "DaemonSet" or "CronJob" or "Job" or "Pod";

    /// <summary>"StatefulSet redis".</summary>
    public override string ToString() => $"{Kind} {Name}";
}
