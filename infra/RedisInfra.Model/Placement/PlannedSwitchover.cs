namespace RedisInfra.Model.Placement;

/// <summary>A step of <see cref="MasterSpread"/>: the replica replaces its master.</summary>
public sealed record PlannedSwitchover(PlacedPod Master, PlacedPod Replica);
