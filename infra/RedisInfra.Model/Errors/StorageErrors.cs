using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about PVCs, volumes and the data folders on them.</summary>
public static class StorageErrors
{
    public static readonly DiagnosticDescriptor ImmutableSetting = new(
        "RI4607",
        Text: "The update changes something that is fixed for an existing deployment: its name, namespace, kind of "
            + "storage, storage class, workload, cluster domain or master name, the shard of a member, the name of a "
            + "ZooKeeper server, or the size of volumes that can't be resized in this way.",
        Cause: "",
        Remedy: "Roll back the change. For Redis, you can also declare another deployment with `takeover`: see "
            + "docs/how-to/take-over.md#change-the-topology.");

    public static readonly DiagnosticDescriptor ForeignFolder = new(
        "RI4830",
        Text: "A member would start on a data folder of another deployment, member or installation, or on data that "
            + "has no record of its owner.",
        Cause: "",
        Remedy: "Use another name or other storage, or decide about the files: see "
            + "docs/runbooks/volumes.md#volumes-that-already-have-data.");

    public static readonly DiagnosticDescriptor FolderNeedsMore = new(
        "RI4833",
        Text: "The data on an existing volume needs more memory, more databases or another version than is declared.",
        Cause: "",
        Remedy: "Declare the memory, databases and version with which the data was written, or decide about the "
            + "files: see docs/runbooks/volumes.md#volumes-that-already-have-data.");

    public static readonly DiagnosticDescriptor FolderInUse = new(
        "RI4834",
        Text: "A member would start on a data folder that a server of another deployment is using.",
        Cause: "",
        Remedy: "No server was started on that folder. Give this deployment another name, or other storage.");

    public static readonly DiagnosticDescriptor FolderMissing = new(
        "RI4836",
        Text: "The data folder of a shard without replicas is missing, while the other shards' folders exist.",
        Cause: "The other members would continue with the data on their volumes.",
        Remedy: "Put the folder back, or see docs/runbooks/volumes.md#volumes-that-already-have-data.");

    public static readonly DiagnosticDescriptor TooFewFormerVoters = new(
        "RI4837",
        Text: "A ZooKeeper ensemble is declared with too few servers, compared with the ensemble that wrote its "
            + "existing volumes.",
        Cause: "Only a majority of the former servers can elect a leader.",
        Remedy: "Declare the former number of servers, and run up. Scale in when the ensemble serves.");
}
