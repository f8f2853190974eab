namespace RedisInfra.Kubernetes;

/// <summary>A kind of request, to ask whether it is allowed.</summary>
/// <param name="Verb">get, list, watch, create, patch, delete, …</param>
/// <param name="Resource">The kind's plural name: <c>statefulsets</c>.</param>
/// <param name="Group">Its API group: <c>apps</c>; "" for the core group.</param>
/// <param name="Namespace">The namespace; null: the client's own; "": cluster-wide.</param>
/// <param name="Subresource">portforward, log, …</param>
public sealed record AccessQuestion(
    string Verb, string Resource, string Group = "", string? Namespace = null, string? Subresource = null);
