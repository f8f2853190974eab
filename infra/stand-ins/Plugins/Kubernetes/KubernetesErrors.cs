using System.Collections.Immutable;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>The provider's findings, worded for users. docs/reference/errors.md lists them.</summary>
internal static class KubernetesErrors
{
    /// <summary>
    /// The fix for claims that a destroy has kept. They can't be imported, because the component that would be their
    /// parent was destroyed.
    /// </summary>
    private const string KeptClaim = "If a destroy kept it, and only such claims are named, run up once with "
        + "PULUMI_K8S_UPSERT_EXISTING_OBJECTS=true: it takes them over with their data. Otherwise restore the state of "
        + "the stack that created it, or choose another name or namespace";

    public static string PreviewOnly(DiagnosticException unreachable) =>
        $"{unreachable.Message} This preview compares with the state only; "
        + "what the cluster decides is unknown until deployed.";

    public static Diagnostic Undeletable(ObjectRef target) => new(
        "RI4501", target.ToString(), "it should be deleted", "the cluster can't be used",
        "Start the cluster; if it is gone for good, run again with PULUMI_K8S_DELETE_UNREACHABLE=true to forget it");

    public static Diagnostic Exists(ObjectRef target, string managers) => new(
        "RI4502", target.ToString(), "it should be created",
        $"it exists already and isn't in this stack's state ({(managers.Length == 0 ? "no field manager"
            : $"field managers: {managers}")})",
        target.Kind == "PersistentVolumeClaim" ? KeptClaim
            : "Restore the state of the stack that created it, import it, or choose another name or namespace");

    public static Diagnostic Conflict(ObjectRef target, string fieldManager, string message) => new(
        "RI4503", target.ToString(), $"field manager {fieldManager} applies it",
        $"others own some of its fields: {message}",
        "Remove those fields from the program, or take them over with the annotation pulumi.com/patchForce: \"true\"");

    public static Diagnostic NotServed(ObjectRef target) => new(
        "RI4504", target.ToString(), $"its version is {target.ApiVersion}",
        "the cluster doesn't serve that kind and version",
        "Install what defines the kind (a CustomResourceDefinition), or upgrade the cluster");

    public static Diagnostic Refused(ObjectRef target, string what, ClusterException error) => new(
        "RI4505", target.ToString(), what, $"the API server refused ({error.Status} {error.Reason}): {error.Message}",
        error.Status switch
        {
            401 or 403 => "Use a kubeconfig whose user has that right, or ask for it (see kubectl auth can-i)",
            404 => "Create the missing object first; for a namespace, use the output of its resource",
            _ => "Correct the field that it names",
        });

    public static string NotLive(ObjectRef target, string reason) => new Diagnostic(
        "RI4506", target.ToString(), "it was applied", $"it didn't become live: {reason}",
        "Correct the cause and run again; the object stays as it is until then").ToString();

    public static Diagnostic NotDeleted(ObjectRef target, TimeSpan waited, ImmutableArray<string> finalizers) => new(
        "RI4507", target.ToString(), "it should be deleted", finalizers.IsEmpty
            ? $"it still exists after {waited.TotalSeconds:0} s"
            : $"after {waited.TotalSeconds:0} s it still waits for its finalizers: {string.Join(", ", finalizers)}",
        "Find the reason with kubectl describe, and run again");

    public static Diagnostic ClusterKey(string cluster) => new(
        "RI4509", "kubernetes:cluster", $"it is \"{cluster}\"", "the stand-in chooses a cluster by context only",
        "Create a context for that cluster (kubectl config set-context) and name it in kubernetes:context");
}
