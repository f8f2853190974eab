using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Health;

/// <summary>One problem of a cluster.</summary>
/// <param name="Code">The kind of problem.</param>
/// <param name="Member">The member that reports it, or "" if it concerns all.</param>
/// <param name="What">The problem, as a clause.</param>
/// <param name="Severity">The severity; a cluster with an error isn't healthy.</param>
public sealed record HealthFinding(HealthCode Code, string Member, string What, Severity Severity = Severity.Error)
{
    /// <summary>"member: what".</summary>
    public override string ToString() => Member.Length == 0 ? What : $"{Member}: {What}";
}

/// <summary>The kinds of findings about a cluster's health.</summary>
public enum HealthCode
{
    /// <summary>A member didn't answer usefully.</summary>
    MemberUnreachable,

    /// <summary>A node doesn't report <c>cluster_state:ok</c>.</summary>
    StateNotOk,

    /// <summary>A node doesn't know another, or hasn't finished meeting it.</summary>
    NodeUnknown,

    /// <summary>A node knows a node that isn't declared.</summary>
    NodeUndeclared,

    /// <summary>A node considers another one down.</summary>
    NodeFailing,

    /// <summary>A node has no bus link to another.</summary>
    LinkDown,

    /// <summary>Nodes disagree about who owns slots.</summary>
    SlotsDisputed,

    /// <summary>Some slots have no owner.</summary>
    SlotsUncovered,

    /// <summary>Some slots are being moved.</summary>
    SlotsOpen,

    /// <summary>Two masters have the same config epoch.</summary>
    EpochCollision,

    /// <summary>Nodes disagree about another's role or master.</summary>
    RoleDisputed,

    /// <summary>A master without slots where a replica is declared.</summary>
    MasterWithoutSlots,

    /// <summary>A replica isn't connected to its master.</summary>
    ReplicaLinkDown,

    /// <summary>A replica follows a node that isn't declared.</summary>
    ReplicaWithoutMaster,

    /// <summary>A replica follows the master of another shard. A warning.</summary>
    ReplicaInOtherShard,

    /// <summary>Members run different versions. A warning.</summary>
    VersionsMixed,
}
