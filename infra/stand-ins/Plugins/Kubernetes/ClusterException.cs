namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// A refusal of the API server. <see cref="Status"/> and <see cref="Reason"/> are from its answer; the status is 0 when
/// there was no answer.
/// </summary>
internal sealed class ClusterException(int status, string reason, string message, bool isFieldConflict = false)
    : Exception(message)
{
    public int Status { get; } = status;

    public string Reason { get; } = reason;

    /// <summary>
    /// Whether the answer isn't about the object: its namespace is created by the same run, the user may not do a dry
    /// run, or the server is busy. (Server-side apply answers 500 to a malformed object, which is about the object.)
    /// </summary>
    public bool TellsNothing => Status is 0 or 403 or 404 or 409 or 429 or >= 502;

    /// <summary>
    /// Whether the request may have been carried out: there was no answer, or it didn't come from the API server.
    /// </summary>
    public bool HasNoAnswer => Status is 0 or >= 502;

    /// <summary>Whether another manager owns a field that was applied.</summary>
    public bool IsFieldConflict { get; } = isFieldConflict;
}
