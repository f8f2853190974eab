using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>The provider's messages. The official provider prints no RI codes, so these have none.</summary>
internal static class Messages
{
    /// <summary>
    /// The remedy for PVCs that a destroy has kept. They can't be imported, because the component that would be their
    /// parent was destroyed.
    /// </summary>
    private const string KeptClaim = "If a destroy kept it, and only such PVCs are named, run up once with "
        + "PULUMI_K8S_UPSERT_EXISTING_OBJECTS=true: it adopts them with their data. Otherwise restore the state of "
        + "the stack that created it, or choose another name or namespace.";

    public static string NotLocal(string context) =>
        $"The official Pulumi wasn't available, and the context \"{context}\" doesn't look like a cluster on this "
        + "machine. The stand-ins only deploy to the lab, kind, minikube, k3d or Docker Desktop.";

    public static string PreviewOnly(DiagnosticException unreachable) =>
        $"{unreachable.Message} This preview compares with the state only; "
        + "what the cluster decides is unknown until deployed.";

    public static string Undeletable(ObjectRef target, DiagnosticException unreachable) =>
        $"{unreachable.Message}\n{target} can't be deleted. Start the cluster. If it is gone for good, run again with "
        + "PULUMI_K8S_DELETE_UNREACHABLE=true to forget the object.";

    public static string Exists(ObjectRef target, string managers)
    {
        var owners = managers.Length == 0 ? "no field manager" : $"field managers: {managers}";
        var remedy = target.Kind == "PersistentVolumeClaim"
            ? KeptClaim
            : "Restore the state of the stack that created it, import it, or choose another name or namespace.";
        return $"{target} already exists, and isn't in this stack's state ({owners}). {remedy}";
    }

    public static string Conflict(ObjectRef target, string fieldManager, string message) =>
        $"{target} has fields that others own, so field manager {fieldManager} can't apply it: {message}. Remove those "
        + "fields from the program, or take them over with the annotation pulumi.com/patchForce: \"true\".";

    public static string NotServed(ObjectRef target) =>
        $"{target} has the version {target.ApiVersion}, in which the cluster doesn't serve that kind. Install its "
        + "CustomResourceDefinition, or upgrade the cluster.";

    public static string Refused(ObjectRef target, string verb, ClusterException error)
    {
        var remedy = error.Status switch
        {
            401 or 403 => "Use a kubeconfig whose user has that permission, or ask for it (see kubectl auth can-i).",
            404 => "Create the missing object first. For a namespace, use the output of its resource.",
            _ => "Correct the field that the API server names.",
        };
        return $"{target} couldn't be {verb} ({error.Status} {error.Reason}): {error.Message}. {remedy}";
    }

    public static string NotLive(ObjectRef target, string reason) =>
        $"{target} was applied, but didn't become live: {reason}. Correct the cause and run again. The object stays as "
        + "it is until then.";

    public static string NotDeleted(ObjectRef target, TimeSpan waited, ImmutableArray<string> finalizers)
    {
        var waitsFor = finalizers.IsEmpty ? "" : $", and waits for its finalizers: {string.Join(", ", finalizers)}";
        return $"{target} still exists {waited.TotalSeconds:0} s after its deletion{waitsFor}. Find the reason with "
            + "kubectl describe, and run again.";
    }

    public static string ClusterKey(string cluster) =>
        $"The stand-in chooses a cluster by its context only, so kubernetes:cluster can't be \"{cluster}\". Create a "
        + "context for that cluster (kubectl config set-context), and name it in kubernetes:context.";
}
