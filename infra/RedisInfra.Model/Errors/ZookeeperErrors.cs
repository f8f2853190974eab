using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors about ZooKeeper ensembles.</summary>
public static class ZookeeperErrors
{
    public static readonly DiagnosticDescriptor ReconfigRefused = new(
        "RI3605",
        Text: "The ensemble refuses to change its voters.",
        Cause: "It must let the user super change them with the declared password.",
        Remedy: "Set the password that the pods were started with, and keep reconfigEnabled on.");

    public static readonly DiagnosticDescriptor SplitEnsemble = new(
        "RI3606",
        Text: "The servers report several leaders or different configurations.",
        Cause: "Unless all servers form one ensemble, clients see different data.",
        Remedy: "Stop the clients, because each part accepts writes that the other lacks. Then compare the parts: see "
            + "docs/runbooks/volumes.md#servers-with-old-files.");

    public static readonly DiagnosticDescriptor FilesSetAside = new(
        "RI3607",
        Text: "A ZooKeeper server has set files aside, because they were damaged, incomplete or outdated.",
        Cause: "The server doesn't read these files any more, and they use space on its volumes.",
        Remedy: "If files were damaged, check the disk. See docs/runbooks/volumes.md#files-that-were-set-aside.",
        Severity.Warning);
}
