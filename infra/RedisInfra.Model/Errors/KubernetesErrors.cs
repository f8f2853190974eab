using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about reaching a Kubernetes cluster, and about what it has or lacks.</summary>
public static class KubernetesErrors
{
    public static readonly DiagnosticDescriptor InvalidKubeconfig = new(
        "RI4002",
        Text: "There is no kubeconfig, or the kubeconfig or one of its entries can't be read.",
        Cause: "",
        Remedy: "Repair the kubeconfig, or set kubernetes:kubeconfig or KUBECONFIG to another file.");

    public static readonly DiagnosticDescriptor NoContext = new(
        "RI4003",
        Text: "No context is selected, or the selected context doesn't exist.",
        Cause: "",
        Remedy: "Name a context of the kubeconfig, in the command's option or in kubernetes:context, or select one "
            + "with kubectl config use-context.");

    public static readonly DiagnosticDescriptor ApiServerUnreachable = new(
        "RI4005",
        Text: "The API server is unreachable, or its certificate isn't valid.",
        Cause: "",
        Remedy: "Start the cluster, correct its entry in the kubeconfig, or select another context.");

    public static readonly DiagnosticDescriptor LoginFailed = new(
        "RI4006",
        Text: "The API server refuses the credentials, or the login program or the identity provider returns none.",
        Cause: "",
        Remedy: "Log in again, or renew the credentials in the kubeconfig.");

    public static readonly DiagnosticDescriptor MissingPermission = new(
        "RI4007",
        Text: "The user lacks an RBAC permission.",
        Cause: "",
        Remedy: "Ask the cluster's administrator for the missing permissions: see "
            + "docs/reference/platforms.md#permissions.");

    public static readonly DiagnosticDescriptor MissingFeature = new(
        "RI4008",
        Text: "The Kubernetes cluster is too old, or doesn't serve a kind of object that the deployment needs.",
        Cause: "",
        Remedy: "Install the software that provides this kind of object, such as cert-manager or the Prometheus "
            + "operator, or use a newer Kubernetes.");

    public static readonly DiagnosticDescriptor OtherCluster = new(
        "RI4010",
        Text: "The selected cluster isn't the cluster that the deployment was deployed to, or its namespace was "
            + "deleted.",
        Cause: "",
        Remedy: "Select the cluster that the deployment was deployed to. If that cluster was rebuilt or is gone, see "
            + "docs/runbooks/lost-state.md#the-kubernetes-cluster-was-replaced.");

    public static readonly DiagnosticDescriptor UnknownIdentity = new(
        "RI4011",
        Text: "The identity of the Kubernetes cluster can't be read. A preview only warns.",
        Cause: "",
        Remedy: "Make sure that the cluster is reachable, and that you may get serviceaccounts in the namespace.");

    public static readonly DiagnosticDescriptor ProvidersDisagree = new(
        "RI4012",
        Text: "The redisinfra provider doesn't find an object that the Kubernetes provider has created.",
        Cause: "The two providers may use different clusters.",
        Remedy: "Pass the Kubernetes provider to the component itself, and select its cluster by a context: see "
            + "docs/how-to/csharp.md#the-kubernetes-cluster. If you have done that, the object was deleted: "
            + "run `redisinfra up --refresh`, or `pulumi up --refresh`.");

    public static readonly DiagnosticDescriptor Protected = new(
        "RI4013",
        Text: "This run would delete the deployment, which is protected.",
        Cause: "",
        Remedy: "If you do want to delete the deployment, remove protect and run up first: see "
            + "docs/how-to/environments.md#protect-the-data.");

    public static readonly DiagnosticDescriptor SettingDoesNotFit = new(
        "RI4601",
        Text: "A namespace, storage class, node port, image, cluster domain, Secret or PVC can't be used as it is "
            + "declared.",
        Cause: "",
        Remedy: "Correct the setting, or create the object that it names.");

    public static readonly DiagnosticDescriptor TooFewNodes = new(
        "RI4602",
        Text: "The spread is required, and there are too few suitable nodes or zones at the moment.",
        Cause: "Each member needs a node or zone of its own, and proxies and twemproxy shards need at least one "
            + "suitable node or zone. If the scheduler counts a node or zone that accepts no pods, it also allows "
            + "only one pod on each of the others.",
        Remedy: "Unless an autoscaler adds nodes, add them yourself, let the pods tolerate the taints of existing "
            + "nodes, set placement.spread to preferred, or declare fewer replicas.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NotCheckedYet = new(
        "RI4606",
        Text: "A requirement couldn't be checked in advance.",
        Cause: "",
        Remedy: "Nothing has to be done: a problem would show when the objects are created or changed.",
        Severity.Info);

    public static readonly DiagnosticDescriptor NoPrometheusOperator = new(
        "RI4610",
        Text: "The Prometheus operator isn't installed.",
        Cause: "Everything else is created without the ServiceMonitors and the PrometheusRule.",
        Remedy: "If you want these objects, install the Prometheus operator and run up again.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ForeignObject = new(
        "RI4613",
        Text: "An object that belongs to something else, such as a Helm release, has a name that the deployment "
            + "needs, has the labels of the deployment's pods, or would select these pods.",
        Cause: "",
        Remedy: "Give a new deployment another name or namespace. If the deployment already runs, keep its name, and "
            + "find out who owns the other object.");

    public static readonly DiagnosticDescriptor RequestFailed = new(
        "RI4614",
        Text: "A Kubernetes object couldn't be read, created, changed or deleted.",
        Cause: "",
        Remedy: "Correct the cause, such as a missing namespace, RBAC permission or quota. Running the command again "
            + "continues.");

    public static readonly DiagnosticDescriptor ControllerTimedOut = new(
        "RI4650",
        Text: "A load balancer, cert-manager or a storage driver hasn't done its work in time.",
        Cause: "",
        Remedy: "Find the cause with kubectl describe, and correct it. Running up again continues.");

    public static readonly DiagnosticDescriptor MemberIpChanged = new(
        "RI4654",
        Text: "The Service of a member was deleted, and its IP isn't available any more. The member gets another IP.",
        Cause: "",
        Remedy: "Restart the applications that still use the old IP.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor Unchecked = new(
        "RI4690",
        Text: "A part of an existing deployment couldn't be checked. A preview shows an update, and a refresh may "
            + "fail. `redisinfra up` can still repair the deployment.",
        Cause: "",
        Remedy: "If your update repairs the cause, go ahead. Otherwise correct it, and run the command again.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ObjectsLeftBehind = new(
        "RI4702",
        Text: "Objects that are no longer declared weren't deleted, because they may be in use, a permission is "
            + "missing, or the cluster is unreachable.",
        Cause: "",
        Remedy: "Check that nothing uses these objects: see docs/runbooks/delete-data.md#delete-leftover-objects.",
        Severity.Warning);
}
