namespace RedisInfra.Contract.Backups;

/// <summary>The settings with which the server of a test restore imitates a master of the deployment.</summary>
/// <param name="Request">What a restore into the deployment would request, without a backup.</param>
/// <param name="UserRules">The ACL permissions of the user that restores.</param>
public sealed record RestoreTestSpec(RestoreRequest Request, string UserRules)
{
    public const int DefaultPort = 6379;

    /// <summary>The port of the test server on the pod's loopback interface.</summary>
    public int Port { get; init; } = DefaultPort;
}
