namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>An earlier run of a move, according to the servers' markers.</summary>
/// <param name="Phase">The latest phase that any server has recorded.</param>
/// <param name="Id">The id of the run if all servers have recorded the same one; otherwise null. A server may come back
/// from a crash without its markers, or with old markers. Then they don't show which of two copies is the original.
/// </param>
public sealed record RingMoveBegun(RingMovePhase Phase, string? Id)
{
    /// <summary>Whether some servers have markers that others don't confirm.</summary>
    public bool IsDoubtful => Id is null && Phase != RingMovePhase.None;
}
