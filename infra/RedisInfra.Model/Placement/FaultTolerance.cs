namespace RedisInfra.Model.Placement;

/// <summary>The largest failure that a deployment is declared to survive.</summary>
public enum FaultTolerance
{
    /// <summary>The loss of any one zone, and so of any one node.</summary>
    Zone,

    /// <summary>The loss of any one node.</summary>
    Node,

    /// <summary>No loss.</summary>
    None,
}
