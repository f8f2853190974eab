using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;

namespace RedisInfra.Components.Tests.Backups;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared.
/// </summary>
public sealed class ArgsTests
{
    private static readonly RedisBackupTarget.S3 s_s3 = new() { Bucket = "backups" };
    private static readonly RedisBackupTarget.Gcs s_gcs = new() { Bucket = "backups" };
    private static readonly RedisBackupTarget.Azure s_azure = new() { Account = "shop", Container = "backups" };
    private static readonly RedisBackupTarget.Claim s_claim = new() { Name = "backups" };
    private static readonly RedisBackupTarget.Nfs s_nfs = new() { Server = "nfs.example", Path = "/a" };

    /// <summary>Those that a restore has, too.</summary>
    private static Dictionary<string, Action<RedisJobArgs>> OfJobs { get; } = new()
    {
        ["EncryptionSecretName"] = args => args.EncryptionSecretName = "backup-key",
        ["ServiceAccountAnnotations"] = args => args.ServiceAccountAnnotations = new() { ["a"] = "b" },
        ["Timeout"] = args => args.Timeout = TimeSpan.FromHours(1),
        ["ScratchSize"] = args => args.ScratchSize = "9Gi",
        ["ScratchLimit"] = args => args.ScratchLimit = "9Gi",
        ["ScratchStorageClass"] = args =>
            (args.ScratchSize, args.ScratchStorageClass) = ("9Gi", "fast"),
        ["Image"] = args => args.Image = "mirror.example/rclone:1.73.3",
    };

    internal static Dictionary<string, Action<RedisBackupArgs>> Changes { get; } = new(Common<RedisBackupArgs>())
    {
        ["To"] = args => args.To = s_claim,
        ["KeyFingerprint"] = args => args.KeyFingerprint = "none",
        ["Schedule"] = args => args.Schedule = "@daily",
        ["TestSchedule"] = args => args.TestSchedule = "0 4 * * sun",
        ["KeepLast"] = args => args.KeepLast = 1,
        ["KeepDaily"] = args => args.KeepDaily = 1,
        ["KeepWeekly"] = args => args.KeepWeekly = 1,
        ["KeepMonthly"] = args => args.KeepMonthly = 1,
        ["DetectDrops"] = args => args.DetectDrops = false,
        ["SampleKeyNames"] = args => args.SampleKeyNames = false,
        ["BeforeChanges"] = args => args.BeforeChanges = false,
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    internal static RedisBackupArgs Usual() => new() { To = s_s3 };

    internal static Dictionary<string, Action<T>> Common<T>() where T : RedisJobArgs =>
        OfJobs.ToDictionary(change => change.Key, change => new Action<T>(change.Value));

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        ArgsChanges.Paths(typeof(RedisBackupArgs)).Where(path => !path.StartsWith("Resources.")).Order(),
        Changes.Keys.Order());

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = Usual();
        Changes[name](changed);

        Assert.NotEqual(await DeclaredAsync(Usual()), await DeclaredAsync(changed));
    }

    [Fact]
    public async Task Target_AnyArgumentChanged_ChangesWhatIsDeclared()
    {
        RedisBackupTarget[] targets =
        [
            s_s3, s_gcs, s_azure, s_claim, s_nfs,
            new RedisBackupTarget.S3 { Bucket = "b" },
            new RedisBackupTarget.S3 { Bucket = s_s3.Bucket, Folder = "b" },
            new RedisBackupTarget.S3 { Bucket = s_s3.Bucket, Endpoint = "https://b" },
            new RedisBackupTarget.S3 { Bucket = s_s3.Bucket, Region = "b" },
            new RedisBackupTarget.S3 { Bucket = s_s3.Bucket, SecretName = "b" },
            new RedisBackupTarget.S3 { Bucket = s_s3.Bucket, CaSecretName = "b" },
            new RedisBackupTarget.Gcs { Bucket = "b" },
            new RedisBackupTarget.Gcs { Bucket = s_gcs.Bucket, SecretName = "b" },
            new RedisBackupTarget.Azure { Account = "b", Container = s_azure.Container },
            new RedisBackupTarget.Azure { Account = s_azure.Account, Container = "b" },
            new RedisBackupTarget.Azure { Account = s_azure.Account, Container = s_azure.Container, SecretName = "b" },
            new RedisBackupTarget.Claim { Name = "b" },
            new RedisBackupTarget.Nfs { Server = "b", Path = s_nfs.Path },
            new RedisBackupTarget.Nfs { Server = s_nfs.Server, Path = "/b" },
        ];
        HashSet<string> declared = [];

        foreach (var (index, target) in targets.Index())
            Assert.True(declared.Add(await DeclaredAsync(new() { To = target })), $"target {index}");
    }

    private static async Task<string> DeclaredAsync(RedisBackupArgs args) =>
        ArgsChanges.Declared(await ServerRun.OfAsync(new RedisStandaloneArgs { Backups = args }));
}
