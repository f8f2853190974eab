using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The storage of backups: <see cref="S3"/>, <see cref="Gcs"/>, <see cref="Azure"/>, <see cref="Claim"/> or
/// <see cref="Nfs"/>. It must exist, and RedisInfra never deletes it.
/// </summary>
public abstract class RedisBackupTarget
{
    private RedisBackupTarget()
    {
    }

    /// <summary>
    /// The folder in the backup storage. Give each deployment of each stack its own folder. Each twemproxy pool has a
    /// subfolder.
    /// </summary>
    /// <value>A relative path; the name of the deployment unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Folder { get; init; }

    /// <summary>A bucket of Amazon S3, or of a server that is compatible with it.</summary>
    public sealed class S3 : RedisBackupTarget
    {
        /// <summary>The bucket.</summary>
        /// <value>Its name.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Bucket { get; init; }

        /// <summary>The server.</summary>
        /// <value>A URL; Amazon's endpoint unless set.</value>
        [OnChange(ChangeKind.Live)]
        public Input<string>? Endpoint { get; init; }

        /// <summary>The region of the bucket.</summary>
        /// <value>us-east-1 unless set.</value>
        [OnChange(ChangeKind.Live)]
        public Input<string>? Region { get; init; }

        /// <summary>The name of a Secret with <c>AWS_ACCESS_KEY_ID</c> and <c>AWS_SECRET_ACCESS_KEY</c>.</summary>
        /// <value>None unless set: the ServiceAccount's identity is used.</value>
        [OnChange(ChangeKind.Live)]
        public Input<string>? SecretName { get; init; }

        /// <summary>The name of a Secret whose entry <c>ca.crt</c> has the CA of the server's certificate.</summary>
        /// <value>None unless set: only public CAs are trusted.</value>
        [OnChange(ChangeKind.Live)]
        public Input<string>? CaSecretName { get; init; }
    }

    /// <summary>A bucket of Google Cloud Storage.</summary>
    public sealed class Gcs : RedisBackupTarget
    {
        /// <summary>The bucket.</summary>
        /// <value>Its name.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Bucket { get; init; }

        /// <summary>The name of a Secret with the key of a service account in <c>credentials.json</c>.</summary>
        /// <value>None unless set: the ServiceAccount's identity is used.</value>
        [OnChange(ChangeKind.Live)]
        public Input<string>? SecretName { get; init; }
    }

    /// <summary>A container of Azure Blob Storage.</summary>
    public sealed class Azure : RedisBackupTarget
    {
        /// <summary>The storage account.</summary>
        /// <value>Its name.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Account { get; init; }

        /// <summary>The container.</summary>
        /// <value>Its name.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Container { get; init; }

        /// <summary>The name of a Secret with the account's key in <c>AZURE_STORAGE_KEY</c>.</summary>
        /// <value>None unless set: the ServiceAccount's identity is used.</value>
        [OnChange(ChangeKind.Live)]
        public Input<string>? SecretName { get; init; }
    }

    /// <summary>A PersistentVolumeClaim of your own. It is lost together with the Kubernetes cluster.</summary>
    public sealed class Claim : RedisBackupTarget
    {
        /// <summary>The PVC, in the namespace of the deployment.</summary>
        /// <value>Its name.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Name { get; init; }
    }

    /// <summary>An export of an NFS server, to which the pods' user (999) can write.</summary>
    public sealed class Nfs : RedisBackupTarget
    {
        /// <summary>The NFS server.</summary>
        /// <value>A host name or address.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Server { get; init; }

        /// <summary>The exported folder.</summary>
        /// <value>An absolute path on the server.</value>
        [OnChange(ChangeKind.Live)]
        public required Input<string> Path { get; init; }
    }
}
