namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// A step failed. Unless the error is final, observing and planning again may help, as after a member's restart, a
/// failover or a lost link.
/// </summary>
internal sealed class MoveTroubleException(string message, bool isFinal = false) : Exception(message)
{
    /// <summary>Whether trying again can't help or isn't safe.</summary>
    public bool IsFinal { get; } = isFinal;
}
