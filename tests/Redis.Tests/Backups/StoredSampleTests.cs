using System.Runtime.CompilerServices;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace Redis.Tests.Backups;

/// <summary>The folder Stored has an encrypted backup of version 1.0. Never replace it.</summary>
public sealed class StoredSampleTests : BackupTest
{
    [Fact]
    [Trait("Category", "Default")]
    public async Task EncryptedBackup_OfTheFirstRelease_IsRestored()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, Token);
        await using var pod = new BackupPod(servers, Token);
        CopyTo(pod);

        pod.RestoreInto(servers);
        await pod.SucceedsAsync(BackupLayout.RestoreCommand);

        Assert.Equal("hello", (await servers.SendAsync(0, "GET greeting")).Text);
    }

    internal static void CopyTo(BackupPod pod)
    {
        pod.Encrypt("the key of the sample");
        foreach (var file in Directory.GetFiles(StoredFolder(), "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(pod.Folder, Path.GetRelativePath(StoredFolder(), file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private static string StoredFolder([CallerFilePath] string source = "") =>
        Path.Combine(Path.GetDirectoryName(source)!, "Stored");
}
