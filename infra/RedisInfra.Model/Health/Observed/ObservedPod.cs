using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Observed;

/// <summary>A pod, and what its agent reports.</summary>
public sealed record ObservedPod(string Name, string Uid, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>The name of the StatefulSet or Deployment that controls the pod; null if there is none.</summary>
    public string? Workload { get; init; }

    /// <summary>The name of the pod's node; null until the pod is scheduled.</summary>
    public string? Node { get; init; }

    /// <summary>The name of the node without which the pod can't be scheduled; null if there is none.</summary>
    public string? AwaitedNode { get; init; }

    /// <summary>The name of the node that the pod runs on or waits for; null if there is none.</summary>
    public string? NeededNode => Node ?? AwaitedNode;

    /// <summary>When Kubernetes created the pod; null if that isn't known.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>The container of the pod's server (see <see cref="ServerContainers"/>); "" if it has none.</summary>
    public string Container { get; init; } = "";

    /// <summary>Whether the kubelet has last reported that this container runs.</summary>
    public bool IsRunning { get; init; }

    /// <summary>Whether Services send clients to the pod.</summary>
    public bool IsReady { get; init; }

    /// <summary>Whether the pod has ever been ready, so that clients may have written to it.</summary>
    public bool WasReady { get; init; }

    public bool IsTerminating { get; init; }

    /// <summary>Whether the pod's StatefulSet has a newer pod template than the pod.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>The template from which an outdated pod was created; null if it couldn't be read.</summary>
    public JsonNode? Template { get; init; }

    /// <summary>Whether it is an old pod that a takeover keeps from running.</summary>
    public bool IsStopped { get; init; }

    /// <summary>What Kubernetes says about a pod that isn't ready, such as "Pending".</summary>
    public string State { get; init; } = "";

    /// <summary>The last termination of each unready container that has ever ended.</summary>
    public ImmutableArray<Termination> Terminations { get; init; } = [];

    /// <summary>The names of all PVCs that the pod mounts.</summary>
    public ImmutableArray<string> Pvcs { get; init; } = [];

    /// <summary>The names of the PVCs with the server's data, also while the pod is pending or terminating.</summary>
    public ImmutableArray<string> DataPvcs { get; init; } = [];

    /// <summary>Where the server has its files, as a string that is only meant for comparisons.</summary>
    public string DataLocation { get; init; } = "";

    /// <summary>Whether some or all of the server's files are lost with the pod.</summary>
    public bool IsEphemeral { get; init; }

    /// <summary>The reasons why the pod wouldn't get its files back after a restart.</summary>
    public ImmutableArray<VolumeFault> VolumeFaults { get; init; } = [];

    /// <summary>Whether a volume keeps the pod on its node or in its zone; null if no such volume is known.</summary>
    public FailureDomainKind? VolumeBoundTo { get; init; }

    /// <summary>The Secrets without which the pod can't start.</summary>
    public ImmutableArray<string> MountedSecrets { get; init; } = [];

    /// <summary>The agent's answer to <see cref="AgentCall.CheckHealth"/>; null if there is none.</summary>
    public AgentReply? Agent { get; init; }

    /// <summary>When the agent was asked, and when it answered, both since the observation began.</summary>
    public (TimeSpan Asked, TimeSpan Answered) AgentTimes { get; init; }

    /// <summary>The users and settings that were changed in the running server; empty if it wasn't asked.</summary>
    public IReadOnlyList<ManualChange> ManualChanges { get; init; } = [];

    /// <summary>The reason why a call to the agent has failed; null if none has failed.</summary>
    public AgentFailure? AgentFailure { get; init; }

    /// <summary>Whether the pod's server can have data, unlike a Sentinel or a proxy.</summary>
    public bool IsDataServer => Container is ServerContainers.Redis or ServerContainers.Zookeeper;

    /// <summary>Whether the pod has outlived the StatefulSet that created it.</summary>
    public bool IsOrphan => Workload is null && Labels.GetValueOrDefault(StatefulSetPods.NameLabel) == Name;

    /// <summary>The answer of a Redis server to INFO; null if there is none.</summary>
    public InfoText? ReadInfo() => Agent?.Health?.Info is { Length: > 0 } info ? InfoText.Parse(info) : null;
}

/// <summary>The end of one run of a container.</summary>
/// <param name="Description">How it has ended, as a clause that names the container.</param>
public sealed record Termination(string Description, DateTimeOffset Time);

/// <summary>The reason why an agent couldn't be asked.</summary>
/// <param name="Reason">The error, as a clause.</param>
/// <param name="IsNodeUnreachable">Whether the API server didn't get through to the kubelet of the pod's node.</param>
public sealed record AgentFailure(string Reason, bool IsNodeUnreachable = false);
