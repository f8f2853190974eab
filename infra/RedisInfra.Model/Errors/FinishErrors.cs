using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about the removal of an installation that was taken over.</summary>
public static class FinishErrors
{
    public static readonly DiagnosticDescriptor TooEarly = new(
        "RI8045",
        Text: "The takeover can't be finished yet: the clients haven't been switched, the deployment isn't known to "
            + "work, or an old server may take writes.",
        Cause: "The old servers may have the only copy of some data.",
        Remedy: "Run `redisinfra status`, and follow its advice first.");

    public static readonly DiagnosticDescriptor ReleaseHasRedis = new(
        "RI8046",
        Text: "A Helm release that has more than Redis still renders the old Redis, or that couldn't be checked.",
        Cause: "The next upgrade could create the old servers again, and lead the clients to them.",
        Remedy: "Take Redis out of the release first: see docs/runbooks/delete-data.md#retire-a-helm-release.");

    public static readonly DiagnosticDescriptor ManagedByOthers = new(
        "RI8047",
        Text: "Argo CD, Flux, an operator or the stack itself manages a workload of the old servers.",
        Cause: "The workload would be created again.",
        Remedy: "Protect the switched Services, and then take Redis out of the place where it is declared: see "
            + "docs/runbooks/delete-data.md#remove-the-old-servers-of-a-takeover.");
}
