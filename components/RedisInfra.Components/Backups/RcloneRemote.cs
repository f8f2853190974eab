using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Components;

/// <summary>A backup storage as a remote of rclone (rclone.org, "Environment Variables").</summary>
/// <param name="Root">The bucket or the volume, as rclone names it.</param>
/// <param name="Location">The bucket or the volume, as messages name it.</param>
internal sealed record RcloneRemote(Output<string> Root, Output<string> Location)
{
    /// <summary>The folder at which a PVC is mounted.</summary>
    public const string Mount = "/target";

    /// <summary>The folder at which the CA of the storage is mounted.</summary>
    public const string CaFolder = "/etc/redisinfra-target-ca";

    private const string Option = "RCLONE_CONFIG_TARGET_";

    /// <summary>No storage, for a deployment without backups.</summary>
    public static RcloneRemote None { get; } = new(Output.Create(""), Output.Create(""));

    /// <summary>The options of the remote. Options without a value are left out.</summary>
    private (string Name, Input<string>? Value)[] Options { get; init; } = [];

    /// <summary>The Secret with credentials; null if there is none.</summary>
    private Input<string>? Secret { get; init; }

    /// <summary>The keys of that Secret, and the environment variables that get their values.</summary>
    private (string Key, string Variable)[] Entries { get; init; } = [];

    /// <summary>The PVC that is mounted; null for a bucket.</summary>
    public Input<string>? PvcName { get; private init; }

    /// <summary>More labels of the pods.</summary>
    public Dictionary<string, string> Labels { get; private init; } = [];

    /// <summary>The Secret with the CA of the storage; null if there is none.</summary>
    public Input<string>? CaSecret { get; private init; }

    /// <summary>The entries of the Secrets that the user must create.</summary>
    public IEnumerable<Output<JobNeed>> Needs =>
    [
        .. Entries.SelectMany(entry => NeedOf(Secret, entry.Key)),
        .. NeedOf(CaSecret, ServerTls.CaFile),
    ];

    public IEnumerable<EnvVarArgs> Variables =>
    [
        .. Options.Where(option => option.Value is not null)
            .Select(option => new EnvVarArgs { Name = Option + option.Name, Value = option.Value! }),
        .. (Secret is null ? [] : Entries).Select(entry => new EnvVarArgs
        {
            Name = entry.Variable,
            ValueFrom = new EnvVarSourceArgs
            {
                SecretKeyRef = new SecretKeySelectorArgs { Name = Secret!, Key = entry.Key },
            },
        }),
        .. CaVariables,
    ];

    /// <summary>
    /// Go adds this file to the CAs in the image's folder /etc/ssl/certs. rclone's option --ca-cert would replace them,
    /// although a login with a cloud identity needs them.
    /// </summary>
    private IEnumerable<EnvVarArgs> CaVariables =>
        CaSecret is null ? [] : [new EnvVarArgs { Name = "SSL_CERT_FILE", Value = $"{CaFolder}/{ServerTls.CaFile}" }];

    /// <summary>No bucket is ever created, so a misspelled bucket name is an error.</summary>
    /// <param name="target">The declared backup storage.</param>
    /// <param name="declareNfsPvc">Declares the PVC of an NFS export, and returns its name.</param>
    public static RcloneRemote Create(
        RedisBackupTarget target, Func<RedisBackupTarget.Nfs, Output<string>> declareNfsPvc) =>
        target switch
        {
            RedisBackupTarget.S3 s3 => new(Output.Format($"target:{s3.Bucket}"), Output.Format($"s3://{s3.Bucket}"))
            {
                Options =
                [
                    ("TYPE", "s3"), ("PROVIDER", s3.Endpoint is null ? "AWS" : "Other"), ("ENDPOINT", s3.Endpoint),
                    ("REGION", s3.Region), ("ENV_AUTH", "true"), ("NO_CHECK_BUCKET", "true"),
                ],
                Secret = s3.SecretName,
                CaSecret = s3.CaSecretName,
                Entries = [.. new[] { "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY" }.Select(key => (key, key))],
            },
            RedisBackupTarget.Gcs gcs => new(Output.Format($"target:{gcs.Bucket}"), Output.Format($"gs://{gcs.Bucket}"))
            {
                Options =
                [
                    ("TYPE", "gcs"), ("BUCKET_POLICY_ONLY", "true"), UsesIdentity(gcs.SecretName),
                    ("NO_CHECK_BUCKET", "true"),
                ],
                Secret = gcs.SecretName,
                Entries = [("credentials.json", $"{Option}SERVICE_ACCOUNT_CREDENTIALS")],
            },
            RedisBackupTarget.Azure azure => new(
                Output.Format($"target:{azure.Container}"), Output.Format($"azure://{azure.Account}/{azure.Container}"))
            {
                Options =
                [
                    ("TYPE", "azureblob"), ("ACCOUNT", azure.Account), UsesIdentity(azure.SecretName),
                    ("NO_CHECK_CONTAINER", "true"), ("UPLOAD_CONCURRENCY", "4"),
                ],
                Secret = azure.SecretName,
                Entries = [("AZURE_STORAGE_KEY", $"{Option}KEY")],
                Labels = azure.SecretName is null ? new() { ["azure.workload.identity/use"] = "true" } : [],
            },
            RedisBackupTarget.Claim pvc =>
                new(Output.Create(Mount), Output.Format($"claim://{pvc.Name}")) { PvcName = pvc.Name },
            RedisBackupTarget.Nfs nfs =>
                new(Output.Create(Mount), Output.Format($"nfs://{nfs.Server}{nfs.Path}").Apply(url => url.TrimEnd('/')))
                { PvcName = declareNfsPvc(nfs) },
            _ => throw new InvalidOperationException($"bug in RedisInfra: {target.GetType().Name} is not handled"),
        };

    private static IEnumerable<Output<JobNeed>> NeedOf(Input<string>? secret, string key) =>
        secret is null ? [] : [secret.Apply(name => new JobNeed("Secret", name, key))];

    private static (string, Input<string>?) UsesIdentity(Input<string>? secret) =>
        ("ENV_AUTH", secret is null ? "true" : "false");
}
