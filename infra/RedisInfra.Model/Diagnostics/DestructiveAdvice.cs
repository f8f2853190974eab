namespace RedisInfra.Model.Diagnostics;

/// <summary>
/// The only source of advice that can destroy data: to empty or reset a server, to delete a PVC, a pod or files, or to
/// allow a loss. People follow advice in the middle of an outage, so a step is only named with <see cref="Evidence"/>
/// that it loses nothing. Without evidence, the advice says what is unknown and how to find out. A loss that the user
/// may intend is offered together with what would be lost.
/// </summary>
/// <remarks>Each method returns sentences without the last full stop, as <see cref="Diagnostic.Fix"/> needs.</remarks>
public static class DestructiveAdvice
{
    private const string Guide = "docs/how-to/delete-data.md";

    /// <summary>Advice for a server whose keys are in the way.</summary>
    /// <param name="server">The server, or a phrase for several: "these servers".</param>
    /// <param name="evidence">What shows that its keys aren't needed.</param>
    public static string EmptyServer(string server, Evidence evidence) => Choose(
        evidence,
        step: $"Run FLUSHALL on {server}",
        otherwise: $"It isn't known whether the keys on {server} exist anywhere else. List them with SCAN, and save "
            + $"those that you need: see {Guide}#empty-a-server");

    /// <summary>Advice for a member of a Redis Cluster that has to start over as a new master.</summary>
    /// <param name="member">The member, or a phrase for several.</param>
    /// <param name="evidence">What shows that its keys aren't needed: a replica drops them when it is reset.</param>
    public static string ResetMember(string member, Evidence evidence) => Choose(
        evidence,
        step: $"Run CLUSTER RESET on {member}",
        otherwise: $"It isn't known whether {member} has the last copy of some keys. Check that with DBSIZE and "
            + $"INFO replication: see {Guide}#reset-a-member");

    /// <summary>Advice for a member whose volume is in the way, for example because its node is gone.</summary>
    /// <param name="member">The member, or a phrase for several.</param>
    /// <param name="evidence">What shows that the data on its volume isn't needed.</param>
    public static string DeleteVolume(string member, Evidence evidence) => Choose(
        evidence,
        step: $"Delete the PVC and the pod of {member}",
        otherwise: $"It isn't known whether the volume of {member} has the last copy of some data. Check its pod and "
            + $"its node with kubectl get pods -o wide: see {Guide}#replace-a-lost-volume");

    /// <summary>Advice for a pod that has to restart.</summary>
    /// <param name="pod">The pod, or a phrase for several.</param>
    /// <param name="evidence">What shows that its data outlives it.</param>
    public static string DeletePod(string pod, Evidence evidence) => Choose(
        evidence,
        step: $"Restart {pod} with kubectl delete pod",
        otherwise: $"It isn't known whether the data of {pod} survives a restart. Check that with INFO persistence "
            + $"and INFO replication: see {Guide}#delete-a-pod");

    /// <summary>Offers a loss that the user may intend.</summary>
    /// <param name="loss">Exactly what would be lost, as a noun phrase: "the 1,200 keys of cache-0".</param>
    /// <param name="code">The code that allows this change and no other.</param>
    public static string AllowLoss(string loss, string code) =>
        $"To accept the loss of {loss}, add {code} to allowDataLoss";

    private static string Choose(Evidence evidence, string step, string otherwise) =>
        evidence.Observation is { } observation ? $"{step}. That is safe, because {observation}" : otherwise;
}
