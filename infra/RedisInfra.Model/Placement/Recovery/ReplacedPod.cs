using System.Collections.Immutable;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>A pod that starts again on another node.</summary>
/// <param name="Pvcs">The PVCs that are deleted, because their volumes are a part of the lost node.</param>
public sealed record ReplacedPod(ObservedPod Pod, ImmutableArray<string> Pvcs)
{
    /// <summary>Whether files of the pod's server are lost with the node.</summary>
    public bool LosesFiles => Pod.IsDataServer && (!Pvcs.IsEmpty || Pod.IsEphemeral);

    /// <summary>The pod that was seen to serve the same data; null if there is none, or if no file is lost.</summary>
    public string? Copy { get; init; }

    /// <summary>Whether the lost files may be the last copy of some data, so that the user must consent.</summary>
    public bool MayBeLastCopy => LosesFiles && Copy is null;
}
