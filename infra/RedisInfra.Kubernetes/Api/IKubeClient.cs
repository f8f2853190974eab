using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes;

/// <summary>
/// What only a Kubernetes cluster can answer or do. Whatever can be derived from these members is an extension method,
/// so that tests with a fake cluster run it too.
/// </summary>
public interface IKubeClient
{
    /// <summary>The cluster and the namespace of this client.</summary>
    KubeContext Context { get; }

    /// <summary>The clock of this client's deadlines and pauses.</summary>
    TimeProvider Time { get; }

    /// <summary>
    /// How far the API server's clock is ahead of <see cref="Time"/>; negative if it is behind. It is zero if the
    /// clocks differ by at most 30 s, or if the server sends no Date header.
    /// </summary>
    TimeSpan ClockOffset { get; }

    /// <summary>The pods that are absent because of their nodes.</summary>
    NodeOutages Outages { get; }

    /// <summary>Reads the cluster's identity, which is specific to the client's namespace.</summary>
    /// <exception cref="KubeException">The server refused.</exception>
    Task<ClusterIdentity> IdentityAsync(CancellationToken cancellationToken);

    /// <summary>The server's version: gitVersion, major, minor, platform, …</summary>
    Task<JsonObject> GetVersionAsync(CancellationToken cancellationToken);

    /// <summary>The DNS domain that a kubelet gives to its pods; "" when it has none, or there is no kubelet.</summary>
    /// <exception cref="KubeException">The server refused: this needs the permission to get nodes/proxy.</exception>
    Task<string> ClusterDomainAsync(CancellationToken cancellationToken);

    /// <summary>The resource for a kind in exactly this version; null when the cluster doesn't serve it.</summary>
    Task<KubeResource?> FindResourceAsync(string apiVersion, string kind, CancellationToken cancellationToken);

    /// <summary>Asks the server whether a request is allowed (SelfSubjectAccessReview).</summary>
    /// <exception cref="KubeException">The server refused to answer.</exception>
    Task<bool> CanIAsync(AccessQuestion question, CancellationToken cancellationToken);

    /// <summary>An object; null when it doesn't exist.</summary>
    /// <param name="apiVersion">Group and version, for example <c>apps/v1</c>.</param>
    /// <param name="namespace">Its namespace; null: the client's own (ignored for cluster-wide kinds).</param>
    /// <exception cref="KubeException">The server refused.</exception>
    Task<JsonObject?> GetAsync(
        string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken);

    /// <summary>
    /// An object with only its field <c>metadata</c>; null when it doesn't exist. This needs the same RBAC permission
    /// as reading the whole object.
    /// </summary>
    /// <exception cref="KubeException">The server refused.</exception>
    Task<JsonObject?> GetMetadataAsync(
        string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken);

    /// <summary>The selected objects of a kind, read page by page.</summary>
    /// <param name="apiVersion">Group and version.</param>
    /// <param name="namespace">Their namespace; null: the client's own; "": all.</param>
    /// <param name="selector">Selects the objects; null: all.</param>
    /// <exception cref="KubeException">The server refused.</exception>
    Task<KubeList> ListAsync(
        string apiVersion, string kind, string? @namespace, KubeSelector? selector,
        CancellationToken cancellationToken);

    /// <summary>
    /// Creates an object, or changes it to <paramref name="desired"/>, by server-side apply: in its own namespace or
    /// the client's.
    /// </summary>
    /// <returns>The object after the change.</returns>
    /// <exception cref="KubeException">The server refused, for example because others own a field.</exception>
    Task<JsonObject> ApplyAsync(
        JsonObject desired, ApplyOptions? options, CancellationToken cancellationToken);

    /// <summary>Changes the parts of an object that <paramref name="patch"/> names (a merge patch).</summary>
    /// <returns>The object after the change.</returns>
    /// <exception cref="KubeException">The server refused.</exception>
    Task<JsonObject> PatchAsync(
        string apiVersion, string kind, string? @namespace, string name, JsonObject patch, ApplyOptions? options,
        CancellationToken cancellationToken);

    /// <summary>Requests an object's deletion; finalizers and graceful stops continue afterwards.</summary>
    /// <returns>False if it didn't exist, or if the object of that name has another UID by now.</returns>
    /// <exception cref="KubeException">The server refused, or the object has another version (Conflict).</exception>
    Task<bool> DeleteAsync(
        string apiVersion, string kind, string? @namespace, string name, DeleteOptions? options,
        CancellationToken cancellationToken);

    /// <summary>Deletes a pod of the client's namespace, if its PodDisruptionBudget allows that now.</summary>
    /// <returns>False when the budget doesn't, or when the pod is gone.</returns>
    /// <exception cref="KubeException">The server refused for another reason.</exception>
    Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken);

    /// <summary>A connection to a port of a pod. Any number may be open at once. It has no half-close.</summary>
    /// <param name="namespace">The pod's namespace; null: the client's own.</param>
    /// <param name="cancellationToken">Ends the attempt to connect.</param>
    /// <exception cref="KubeException">The server refused: no such pod, not running, no permission.</exception>
    /// <exception cref="IOException">On reads: nothing listens on the port, or the connection was lost.</exception>
    Task<Stream> PortForwardAsync(
        string pod, int port, string? @namespace = null, CancellationToken cancellationToken = default);

    /// <summary>Calls the agent of a pod in the client's namespace.</summary>
    /// <exception cref="KubeException">The Kubernetes API refuses, for example because the pod is gone.</exception>
    /// <exception cref="IOException">The pod doesn't answer.</exception>
    Task<AgentReply> CallAsync(PodAgent agent, AgentCall call, CancellationToken cancellationToken);

    /// <summary>Waits until an object is ready.</summary>
    /// <exception cref="ReadinessException">It doesn't become ready.</exception>
    Task WaitAsync(
        JsonObject target, ReadinessOptions options, Action<string> report, CancellationToken cancellationToken);

    /// <inheritdoc cref="BackupJob.RunAsync"/>
    Task<LogLine> RunAsync(BackupJob job, string command, Action<string> report, CancellationToken cancellationToken);
}

/// <summary>A kind of request, to ask whether it is allowed.</summary>
/// <param name="Verb">get, list, watch, create, patch, delete, …</param>
/// <param name="Resource">The kind's plural name: <c>statefulsets</c>.</param>
/// <param name="Group">Its API group: <c>apps</c>; "" for the core group.</param>
/// <param name="Namespace">The namespace; null: the client's own; "": cluster-wide.</param>
/// <param name="Subresource">portforward, log, …</param>
public sealed record AccessQuestion(
    string Verb, string Resource, string Group = "", string? Namespace = null, string? Subresource = null);

/// <summary>The objects of a kind at one moment.</summary>
/// <param name="Items">The objects, each with its apiVersion and kind.</param>
/// <param name="ResourceVersion">The version of the list, at which a watch can begin.</param>
public sealed record KubeList(IReadOnlyList<JsonObject> Items, string ResourceVersion);

/// <summary>Selects objects of a kind.</summary>
/// <param name="Labels">A label selector: <c>app=redis,tier!=cache</c>.</param>
/// <param name="Fields">A field selector: <c>metadata.name=orders-0</c>.</param>
public sealed record KubeSelector(string? Labels = null, string? Fields = null)
{
    /// <summary>Selects the object with a name.</summary>
    public static KubeSelector ByName(string name) => new(Fields: $"metadata.name={name}");

    internal IEnumerable<(string Name, string? Value)> Query =>
        [("labelSelector", Labels), ("fieldSelector", Fields)];
}

/// <summary>Options of a server-side apply.</summary>
public sealed record ApplyOptions
{
    /// <value>The name under which the fields are owned; default "redisinfra".</value>
    public string FieldManager { get; init; } = "redisinfra";

    /// <value>
    /// Whether this manager takes ownership of other managers' fields. Default false: such fields are a conflict.
    /// </value>
    public bool Force { get; init; }

    /// <value>The subresource that a patch goes to, such as resize. Default: none.</value>
    public string? Subresource { get; init; }

    /// <value>Whether the server only computes the result; default false.</value>
    public bool DryRun { get; init; }

    /// <value>
    /// Receives each warning of the server, such as one about a deprecated version, or about pods that a Pod Security
    /// level would refuse. Default: none.
    /// </value>
    public Action<string>? Warned { get; init; }
}

/// <summary>Options of a deletion.</summary>
public sealed record DeleteOptions
{
    /// <value>Background (the server's default), Foreground or Orphan.</value>
    public string? PropagationPolicy { get; init; }

    /// <value>Deletes only the object with this uid, not a later one of the same name.</value>
    public string? Uid { get; init; }

    /// <value>Deletes only this version of the object.</value>
    public string? ResourceVersion { get; init; }

    /// <value>The seconds that a pod has to stop; null: as the pod declares; 0: none.</value>
    public int? GracePeriodSeconds { get; init; }
}
