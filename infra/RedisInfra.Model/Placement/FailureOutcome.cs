namespace RedisInfra.Model.Placement;

/// <summary>What the failure of a node or zone does to a deployment if no person acts. The worst comes last.</summary>
public enum FailureOutcome
{
    /// <summary>All keys can be read and written, at the latest after a failover.</summary>
    GoesOn,

    /// <summary>Clients get errors until the pods run again, although other pods have a copy of all data.</summary>
    Stops,

    /// <summary>All copies of some data are on the volumes of the failed pods, and unavailable meanwhile.</summary>
    DataUnavailable,

    /// <summary>All copies of some data are ephemeral, and lost with the failed pods.</summary>
    LosesData,
}
