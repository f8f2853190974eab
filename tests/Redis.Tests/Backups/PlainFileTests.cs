using System.Diagnostics;
using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Contract.Backups.Format;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A file that a server loads is restored. For any other file, the refusal says what is wrong.</summary>
public sealed class PlainFileTests : BackupTest
{
    private const string Valkey = TestServers.Valkey91;

    // The opcodes and types of rdb.h.
    private const byte ExpiresInSeconds = 0xFD, SelectDatabase = 0xFE, End = 0xFF;
    private const byte StringType = 0, ListType = 1, SortedSetType = 3, ModuleType = 7, ZipmapType = 9;

    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    [InlineData(Valkey)]
    public async Task FormatsWithoutAChecksum_AreRestored(string version)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, version);
        await using var pod = new BackupPod(servers, Token);
        int[] formats = [1, 2, 3, 4];
        foreach (var format in formats)
        {
            byte[] file =
            [
                .. Start(format),
                ExpiresInSeconds, .. BitConverter.GetBytes(int.MaxValue), StringType, .. Text($"string:{format}", "a"),
                ListType, .. Text($"list:{format}"), 2, .. Text("a", "b"),
                SortedSetType, .. Text($"set:{format}"), 1, .. Text("a", "1.5"),
                ZipmapType, .. Text($"hash:{format}"), 7, 1, .. Text("f"), 1, 0, (byte)'v', End,
                End,
            ];
            await File.WriteAllBytesAsync($"{pod.Folder}/{format}.rdb", file, Token);
        }

        pod.RestoreInto(servers, new() { Files = [.. formats.Select(format => $"{format}.rdb")] });
        await pod.SucceedsAsync(RestoreCommand);

        Assert.Equal(16, (await servers.InfoAsync(0)).KeyCount);
        Assert.Equal(4, (await servers.InfoAsync(0)).ExpiringKeyCount);
        Assert.Equal("b", (await servers.SendAsync(0, "LINDEX list:1 1")).Text);
        Assert.Single((await servers.SendAsync(0, "ZRANGEBYSCORE set:2 1.5 1.5")).Items);
        Assert.Equal("v", (await servers.SendAsync(0, "HGET hash:3 f")).Text);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task FileWasPipedOutOfRedisCli_IsRestored_WithOrWithoutAChecksum(bool hasChecksum)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(old, Token);
        await SampleData.FillAsync(old);
        await old.SendAsync(0, "CONFIG SET repl-diskless-sync yes repl-diskless-sync-delay 0");
        await old.SendAsync(0, "ACL SETUSER piper on >piper +@all");
        string[] arguments = ["-p", $"{old[0].Port}", "--user", "piper", "--pass", "piper", "--rdb", "-"];
        using var cli = Process.Start(new ProcessStartInfo("redis-cli", arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        using var piped = new MemoryStream();
        await cli.StandardOutput.BaseStream.CopyToAsync(piped, Token);
        var bytes = piped.ToArray();
        Assert.Matches("^[0-9a-f]{40}$", Encoding.ASCII.GetString(bytes[^40..]));
        if (!hasChecksum)
            bytes.AsSpan(^48..^40).Clear(); // This is what rdbchecksum no writes.
        await File.WriteAllBytesAsync($"{pod.Folder}/piped.rdb", bytes, Token);
        pod.RestoreInto(desired, new() { Files = ["piped.rdb"] });

        await pod.SucceedsAsync(RestoreCommand);

        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }

    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    [InlineData(Valkey)]
    public async Task FileDoesNotLoad_TheRefusalSaysWhy_AndNothingIsWritten(string version)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, version);
        await using var pod = new BackupPod(servers, Token);
        byte[] end = [End, .. new byte[8]];
        byte[] key = [StringType, .. Text("a", "b")];
        byte[] moduleId = [0x81, .. "abcdefgh"u8];
        (byte[] Content, string Pattern)[] cases =
        [
            ([.. Start(99), .. end], "RI7023 .* format .*REDIS0099.* restore.serverImage"),
            ([.. "VALKEY099"u8, .. end], "RI7023 .* format .*VALKEY099.* restore.serverImage"),
            ([.. Start(9), ModuleType, .. Text("a"), .. moduleId, 0, .. end], "RI7023 .* needs a module"),
            ([.. Start(9), SelectDatabase, 60, .. key, .. end], "RI7023 .* raise databases"),
            ([.. Start(9), StringType, .. Text("a"), 60, .. end], "RI7023 .* is corrupt"),
            ([.. Start(9), .. key, .. key, .. end], "RI7023 .* is corrupt.* duplicated key"),
            ([.. Start(3), .. key], "RI7017 .* incomplete"),
            ([0x1F, 0x8B, .. Start(9), .. end], "RI7017 .* compressed"),
        ];
        pod.RestoreInto(servers, new() { Files = ["odd.rdb"] });

        foreach (var (content, pattern) in cases)
        {
            await File.WriteAllBytesAsync($"{pod.Folder}/odd.rdb", content, Token);
            await pod.FailsAsync(RestoreCommand, pattern);
        }

        Assert.Equal(0, (await servers.InfoAsync(0)).KeyCount);
    }

    private static byte[] Start(int format) => [.. Encoding.ASCII.GetBytes($"REDIS{format:D4}"), SelectDatabase, 0];

    /// <summary>Short strings, each after its length.</summary>
    private static IEnumerable<byte> Text(params string[] strings) =>
        strings.SelectMany(text => Encoding.ASCII.GetBytes(text).Prepend((byte)text.Length));
}
