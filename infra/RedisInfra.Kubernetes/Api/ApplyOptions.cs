namespace RedisInfra.Kubernetes;

/// <summary>Options of a server-side apply.</summary>
public sealed record ApplyOptions
{
    /// <value>The name under which the fields are owned; default "redisinfra".</value>
    public string FieldManager { get; init; } = "redisinfra";

    /// <value>
    /// Whether this manager takes ownership of other managers' fields. Default false: such fields are a conflict.
    /// </value>
    public bool Force { get; init; }

    /// <value>Whether the server only computes the result; default false.</value>
    public bool DryRun { get; init; }

    /// <value>
    /// Receives each warning of the server, such as one about a deprecated version, or about pods that a Pod Security
    /// level would refuse. Default: none.
    /// </value>
    public Action<string>? Warned { get; init; }
}
