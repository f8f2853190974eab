namespace RedisInfra.Model.Takeover;

/// <summary>How far a takeover has come. Each stage is stored before its work begins.</summary>
public enum TakeoverStage
{
    /// <summary>The keys of the target are only copies. Clients use the source, which may be fenced.</summary>
    Copying,

    /// <summary>The target has all keys, and its keys are now the valid data. Nothing is ever copied again.</summary>
    Switching,

    /// <summary>Clients use the target. The takeover can now be finished or rolled back.</summary>
    Switched,

    /// <summary>The old installation is being removed, so there is no way back.</summary>
    Finishing,

    /// <summary>The old installation is removed.</summary>
    Finished,

    /// <summary>The old servers start for a rollback. The target has the valid data, but may be fenced.</summary>
    RestartingSource,

    /// <summary>The old servers work, and their keys are the valid data again.</summary>
    RollingBack,

    /// <summary>Clients use the source again, and the target is fenced.</summary>
    RolledBack,
}
