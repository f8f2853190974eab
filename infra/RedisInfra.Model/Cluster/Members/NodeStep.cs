namespace RedisInfra.Model.Cluster.Members;

/// <summary>What the agent of a cluster's member does next.</summary>
public enum NodeStep
{
    /// <summary>Nothing: something else has to happen first.</summary>
    Wait,

    /// <summary>Lets the server start.</summary>
    Start,

    /// <summary>Writes nodes.conf from what another member knows.</summary>
    Recall,

    /// <summary>Has a replica take over from its running master, which pauses writes until it has them all.</summary>
    HandOver,

    /// <summary>Has a replica ask the other masters for their votes, without its master.</summary>
    Elect,

    /// <summary>Makes a replica the master without an election.</summary>
    TakeOver,

    /// <summary>Lets the server stop.</summary>
    Stop,
}
