using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>The result of planning a removal: one of the four below, never null.</summary>
public abstract record RemovalResult
{
    private RemovalResult()
    {
    }

    /// <summary>
    /// The members have left: no staying member knows them, they own nothing, and those that answer have been reset or
    /// retired.
    /// </summary>
    /// <param name="Unreached">Members that don't answer, so the data on their disks couldn't be deleted.</param>
    public sealed record Gone(ImmutableArray<Member> Unreached) : RemovalResult;

    /// <summary>The steps to take, by phase. Only the first phase is certain: observe again after it.</summary>
    /// <param name="Items">The steps, by phase, including later ones that can be predicted.</param>
    public sealed record Steps(ImmutableArray<RemovalStep> Items) : RemovalResult
    {
        /// <summary>The steps to take now.</summary>
        public IEnumerable<RemovalStep> Next => Items.TakeWhile(step => step.Phase == Items[0].Phase);
    }

    /// <summary>Nothing can be decided or done yet; ask again.</summary>
    /// <param name="Reason">What must happen first.</param>
    public sealed record NotReady(string Reason) : RemovalResult
    {
        /// <summary>The member that owns no slots but still holds keys, if that is the reason.</summary>
        public NodeView.Live? Holding { get; init; }
    }

    /// <summary>Refused: it would risk data or can't work. Waiting doesn't help.</summary>
    /// <param name="Diagnostics">Every reason.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Diagnostics) : RemovalResult;
}
