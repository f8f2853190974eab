namespace RedisInfra.Model.Takeover;

/// <summary>How far a takeover has come. Each stage is stored before its work begins.</summary>
public enum TakeoverStage
{
    /// <summary>The keys of the target are only copies. Clients use the source, which may be fenced.</summary>
    Copying,

    /// <summary>The target has all keys, and its keys are now the valid data. Nothing is ever copied again.</summary>
    Switching,

    /// <summary>Clients use the target.</summary>
    Done,
}
