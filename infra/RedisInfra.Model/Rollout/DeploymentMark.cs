namespace RedisInfra.Model.Rollout;

/// <summary>The ConfigMap NAME-mark, which is the first object of each deployment.</summary>
public static class DeploymentMark
{
    /// <summary>The last part of its name.</summary>
    public const string Role = "mark";
}
