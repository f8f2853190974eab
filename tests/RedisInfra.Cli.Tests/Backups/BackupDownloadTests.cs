using System.Text;
using RedisInfra.Cli.Backups;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;

namespace RedisInfra.Cli.Tests.Backups;

/// <summary>A download is whole or doesn't exist, and overwrites nothing.</summary>
public sealed class BackupDownloadTests : IDisposable
{
    private const string Id = "20261227T120000Z-3f9a1c";

    private static readonly byte[] s_content = [.. Enumerable.Range(0, 700_000).Select(i => (byte)(i % 251))];

    private readonly string _parent = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_parent, recursive: true);

    [Fact]
    public async Task Receive_TwoFiles_AreABackupWithoutEncryption_ThatIsNeverOverwritten()
    {
        await ReceiveAsync("b.rdb", s_content);
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ReceiveAsync("c.rdb", s_content));
        Assert.StartsWith("RI6031 ", refused.Message);

        Assert.Equal(s_content, await File.ReadAllBytesAsync($"{_parent}/{Id}/b.rdb"));
        var manifest = await File.ReadAllTextAsync($"{_parent}/{Id}/{BackupManifest.FileName}");
        Assert.False(Document.Read<BackupManifest>(manifest).Value!.IsEncrypted);
        Assert.Single(Directory.GetFileSystemEntries(_parent));
    }

    [Fact]
    public async Task Receive_CutOffOrChanged_LeavesNothing()
    {
        await Assert.ThrowsAnyAsync<IOException>(() => ReceiveAsync("b.rdb", s_content[..^1]));
        await Assert.ThrowsAsync<DiagnosticException>(() => ReceiveAsync("b.rdb", [1, .. s_content[1..]]));

        Assert.Empty(Directory.GetFileSystemEntries(_parent));
    }

    [Theory]
    [InlineData("../b.rdb")]
    [InlineData("..")]
    [InlineData("/b.rdb")]
    public async Task Receive_NameLeadsOutOfTheFolder_IsRefused(string name)
    {
        await Assert.ThrowsAsync<DiagnosticException>(() => ReceiveAsync(name, s_content));

        Assert.Empty(Directory.GetFileSystemEntries(_parent));
    }

    /// <summary>The first file is intact, and the arguments are those of the second.</summary>
    private Task ReceiveAsync(string name, byte[] sent)
    {
        var file = new BackupFile("a.rdb", s_content.Length, SnapshotFormat.Sha256(new MemoryStream(s_content)), 1);
        var manifest = new BackupManifest(
            default, "shop/orders", BackupTopology.Cluster, "redis:8", IsEncrypted: true,
            [file, file with { Name = name }]);
        var line = Encoding.UTF8.GetBytes($"{Document.Write(new StoredBackup(Id, manifest))}\n");
        // The token is written over the first bytes.
        var tunnel = new MemoryStream();
        tunnel.Write([.. new byte[BackupTransfer.TokenBytes], .. line, .. s_content, .. sent]);
        tunnel.Position = 0;
        return new BackupDownload(_parent).ReceiveAsync(tunnel, CancellationToken.None);
    }
}
