using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Model.Tests.Backups.Format;

/// <summary>With a key, nothing is read from a file that the key hasn't signed for this backup.</summary>
public sealed class StoredBackupTests
{
    private const string Id = "20270105T120000Z-abcdef", OtherId = "20280105T120000Z-abcdef";

    private static readonly BackupSigner s_signer = new("the key");

    private static readonly string s_manifest = Document.WriteIndented(new BackupManifest(
        default, "shop/orders", BackupTopology.Standalone, "redis:8", true, [new("a.rdb", 1, "c0ffee", 1)]));

    private static readonly string s_signed = s_signer.Sign($"{Id}/manifest.json", s_manifest);
    private static readonly string s_passed = Document.WriteIndented(new RestoreTest(default, true, ""));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Parse_SignedFiles_AreReadWithAndWithoutTheKey(bool hasKey)
    {
        var test = s_signer.Sign($"{Id}/test.json", s_passed);

        var backup = Parse(s_signed, test, hasKey ? s_signer : null);

        Assert.Equal(("shop/orders", true), (backup.Manifest?.Deployment, backup.Test?.HasPassed));
        Assert.False(backup.IsUnreadable);
    }

    [Fact]
    public void Parse_ForgedManifest_IsRefused()
    {
        (string Text, string Code)[] cases =
        [
            (s_manifest, "RI7008"),
            ("", "RI7008"),
            (s_signed.Replace("c0ffee", "decade"), "RI7003"),
            (s_signed.TrimEnd()[..^1] + ",\"isEncrypted\":false}", "RI7003"),
            (s_signer.Sign($"{OtherId}/manifest.json", s_manifest), "RI7003"),
            (new BackupSigner("another key").Sign($"{Id}/manifest.json", s_manifest), "RI7003"),
        ];
        foreach (var (text, code) in cases)
        {
            var backup = Parse(text, null, s_signer);
            Assert.Equal((null, true, code), (backup.Manifest, backup.IsUnreadable, backup.SignatureRefusal("")?.Code));
        }
    }

    [Fact]
    public void Parse_TestResultIsUnsignedOrFromAnotherBackup_IsNotRead()
    {
        foreach (var test in new[] { s_passed, s_signer.Sign($"{OtherId}/test.json", s_passed) })
        {
            var backup = Parse(s_signed, test, s_signer);
            Assert.Equal((null, true), (backup.Test, backup.IsUnreadable));
        }
    }

    [Fact]
    public void Parse_Release_OnlyCountsIfItIsSignedForThisFolder_AndNeverSpoilsTheBackup()
    {
        var json = Document.WriteIndented(new BackupRelease([OtherId]));
        var signed = s_signer.Sign($"{Id}/release.json", json);

        foreach (var text in new[] { signed, json, signed[..^9], "", s_signer.Sign($"{OtherId}/release.json", json) })
        {
            var backup = StoredBackup.Parse(Id, [new("manifest.json", s_signed), new("release.json", text)], s_signer);
            Assert.Equal((text == signed, true), (backup.Released.Contains(OtherId), backup.IsTrusted()));
        }
    }

    [Fact]
    public void Parse_ReleaseCannotBeRead_IsUnknown()
    {
        StoredFile[] files = [new("manifest.json", s_signed), new("release.json", "") { ReadFailure = "503" }];

        Assert.True(StoredBackup.Parse(Id, files, s_signer).IsReleaseUnknown);
        Assert.False(Parse(s_signed, null, s_signer).IsReleaseUnknown);
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("[null]")]
    public void Parse_ManifestDescribesNoFile_IsUnreadable(string files)
    {
        var text = s_manifest[..s_manifest.IndexOf('[', StringComparison.Ordinal)] + files + "}";

        Assert.True(Parse(text, null, signer: null).IsUnreadable);
    }

    private static StoredBackup Parse(string manifest, string? test, BackupSigner? signer)
    {
        List<StoredFile> files = [new(BackupManifest.FileName, manifest)];
        if (test is not null)
            files.Add(new(RestoreTest.FileName, test));
        return StoredBackup.Parse(Id, files, signer);
    }
}
