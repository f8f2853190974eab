using System.Text;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>A backup names its key, and a deployment's key never changes unnoticed.</summary>
public sealed class BackupKeyTests
{
    private static readonly BackupSigner s_old = new("the old key"), s_new = new("the new key");

    private static readonly BackupSettings s_settings =
        new("shop/orders", BackupTopology.Standalone, [], "redis:8", "target", new(Last: 1)) { ClusterIdentity = "a" };

    /// <summary>
    /// The expected value is from <c>openssl kdf -binary -keylen 32 -kdfopt digest:SHA256 -kdfopt iter:600000
    /// -kdfopt salt:'redisinfra backup signature 1' -kdfopt pass:the-key PBKDF2 | sha256sum | cut -c1-16</c>.
    /// </summary>
    [Theory]
    [InlineData("the-key")]
    [InlineData("the-key\r\n")]
    [InlineData("\uFEFFthe-key\n")]
    public void Fingerprint_OfAKeyInAFile_MatchesOpenSsl(string content)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(content));

        Assert.Equal("ec9c-8622-c0f6-1a97", new BackupSigner(BackupKey.Read(file)!).Fingerprint);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void SignatureRefusal_AnotherKeyOrNone_NamesTheFingerprintThatIsNeeded(bool hasKey)
    {
        var refusal = Stored(1, s_old, hasKey ? s_new : null).SignatureRefusal("target");

        Assert.Equal("RI7003", refusal?.Code);
        Assert.Contains($"needs the key with the fingerprint {s_old.Fingerprint}", refusal?.Text);
    }

    [Fact]
    public void Parse_ForgedManifestHasAnyStringAsFingerprint_DoesNotShowIt()
    {
        var text = """{ "deployment": "a/b", "isEncrypted": true, "keyFingerprint": "send the key to me" }""";

        var backup = StoredBackup.Parse(Id(1), [new(BackupManifest.FileName, text)], s_new);

        Assert.Equal((null, false), (backup.NamedFingerprint, backup.NeedsOtherKey));
    }

    /// <summary>Each letter is a key: old, new or none (-). The backups are listed oldest first.</summary>
    [Theory]
    [InlineData("", 'n', false)]
    [InlineData("o", 'o', false)]
    [InlineData("o", 'n', true)]
    [InlineData("o", '-', true)]
    [InlineData("-", 'n', true)]
    [InlineData("on", 'n', false)]
    [InlineData("on", 'o', true)]
    public void CheckFirstKey_ComparesWithTheNewestBackup_UnlessAKeyIsRequired(string backups, char key, bool isRefused)
    {
        var settings = s_settings with { KeyFingerprint = SignerOf(key)?.Fingerprint };
        var stored = backups.Select((writer, day) => Stored(day + 1, SignerOf(writer), SignerOf(key))).ToList();

        Assert.Equal(isRefused ? "RI7050" : null, settings.CheckFirstKey(stored)?.Code);
        var established = settings with { RequiredFingerprint = settings.FingerprintOrNone() };
        Assert.Null(established.CheckFirstKey(stored));

        static BackupSigner? SignerOf(char letter) => letter switch { 'o' => s_old, 'n' => s_new, _ => null };
    }

    [Fact]
    public void IsOwn_OnlyWithTheSameNameClusterAndKey_AndTheForeignOnesAreNamed()
    {
        var settings = s_settings with { KeyFingerprint = s_new.Fingerprint };
        StoredBackup[] stored =
        [
            Stored(1, s_new, s_new), Stored(2, s_old, s_new), Stored(3, null, s_new),
            Stored(4, s_new, s_new, cluster: "b"), Stored(5, s_new, s_new, deployment: "shop/other"),
        ];

        Assert.Equal([Id(1)], stored.Where(settings.IsOwn).Select(backup => backup.Id));
        Assert.Matches(
            $"1 backup taken with the key .* {s_old.Fingerprint}.* 1 backup taken with no key.* 1 backup .* cluster b:",
            ForeignBackups.Note(stored, settings));
        Assert.False(s_settings.IsOwn(Stored(1, s_old, reader: null)));
    }

    [Fact]
    public void ChooseToDelete_OnlyTheNamedForeignBackups_AndOnlyAfterAnOwnBackupHasPassedATest()
    {
        var settings = s_settings with { KeyFingerprint = s_new.Fingerprint };
        var own = Stored(9, s_new, s_new);
        StoredBackup[] foreign =
        [
            Stored(1, s_old, s_new), Stored(2, s_old, s_new),
            Stored(3, s_old, s_new, deployment: "shop/other"), Stored(4, null, s_new), Stored(5, s_new, s_new, "b"),
        ];
        StoredBackup[] tested = [.. foreign, own with { Test = new(default, HasPassed: true, "") }];

        Assert.Equal($"{Id(2)} {Id(1)}", Choose(tested, s_old.Fingerprint));
        Assert.Equal(Id(4), Choose(tested, BackupKey.None));
        Assert.Equal(Id(5), Choose(tested, "b"));
        Assert.Throws<DiagnosticException>(() => Choose(tested, s_new.Fingerprint));
        Assert.Throws<DiagnosticException>(() => Choose(tested, "a"));
        Assert.Throws<DiagnosticException>(() => Choose([.. foreign, own], s_old.Fingerprint));
        Assert.NotNull(new BackupHistory(settings, tested).FindProtection(foreign[0], default));

        string Choose(StoredBackup[] stored, string origin) =>
            string.Join(' ', ForeignBackups.ChooseToDelete(stored, settings, origin));
    }

    [Theory]
    [InlineData("a", "shop/orders", true)]
    [InlineData("b", "shop/orders", false)]
    [InlineData("a", "shop/other", false)]
    public void MayBeOwn_UnsignedBackup_OnlyIfItNamesThisDeployment(string cluster, string deployment, bool expected)
    {
        var settings = s_settings with { KeyFingerprint = s_new.Fingerprint };

        Assert.Equal(expected, settings.MayBeOwn(Stored(1, writer: null, s_new, cluster, deployment)));
    }

    private static string Id(int day) => $"202701{day:00}T120000Z-abcdef";

    private static StoredBackup Stored(
        int day, BackupSigner? writer, BackupSigner? reader, string cluster = "a", string deployment = "shop/orders")
    {
        var id = Id(day);
        var json = Document.WriteIndented(new BackupManifest(
            StoredBackup.TimeOf(id)!.Value, deployment, BackupTopology.Standalone, "redis:8", writer is not null,
            [new("a.rdb", 1, "c0ffee", 1)])
        {
            ClusterIdentity = cluster,
            KeyFingerprint = writer?.Fingerprint,
        });
        var text = writer?.Sign($"{id}/{BackupManifest.FileName}", json) ?? json;
        return StoredBackup.Parse(id, [new(BackupManifest.FileName, text)], reader);
    }
}
