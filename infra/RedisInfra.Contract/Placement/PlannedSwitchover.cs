namespace RedisInfra.Contract.Placement;

/// <summary>A step of <see cref="MasterSpread"/>: the replica replaces its master.</summary>
public sealed record PlannedSwitchover(PlacedPod Master, PlacedPod Replica)
{
    /// <summary>"cache-0-1 on node-b replaces cache-0-0 on node-a".</summary>
    public override string ToString() =>
        $"{Replica.Name} on {Replica.Place.Node} replaces {Master.Name} on {Master.Place.Node}";
}
