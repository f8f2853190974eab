using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Backups;

/// <summary>The users of backups and restores may do no more than docs/explanation/security.md says.</summary>
public sealed class JobUserTests : BackupTest
{
    private static readonly string[] s_forbiddenForBoth =
    [
        "CONFIG GET masterauth", "CONFIG SET dir /tmp", "CONFIG REWRITE", "ACL LIST", "ACL SETUSER a", "ACL LOG",
        "SLOWLOG GET", "MONITOR", "CLIENT LIST", "CLIENT KILL TYPE normal", "FLUSHALL", "FLUSHDB", "SWAPDB 0 1",
        "FUNCTION FLUSH", "FUNCTION RESTORE x", "EVAL x 0", "FCALL f 0", "MIGRATE host 1 key 0 1", "REPLICAOF no one",
        "MODULE LIST", "SHUTDOWN", "PUBLISH channel message",
    ];

    [Theory]
    [InlineData(BackupLayout.User, "SET key value", "DEL key", "FUNCTION LOAD x", "FUNCTION DELETE x", "BGSAVE")]
    [InlineData(BackupLayout.RestoreUser, "SYNC", "CLIENT PAUSE 1")]
    public async Task User_CommandsThatRevealPasswordsOrDestroy_AreForbidden(string user, params string[] more)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);

        foreach (var command in s_forbiddenForBoth.Concat(more))
        {
            var reply = await servers.SendAsync(0, RespCommand.Create(["ACL", "DRYRUN", user, .. command.Split(' ')]));
            Assert.Contains("no permissions", $"{command}: {reply.Text}");
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Restore_WithoutReadingSettings_OnlySavesIfSnapshotsAreDeclared(bool hasSaveRules)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "SET a 1");
        await pod.BackUpAsync();
        await servers.SendAsync(0, "DEL a");
        var savesBefore = (await servers.InfoAsync(0)).Number("rdb_saves");

        pod.RestoreInto(servers, new() { Backup = RestoreRequest.Latest, HasSaveRules = hasSaveRules });
        await pod.SucceedsAsync(BackupLayout.RestoreCommand);

        Assert.Equal(hasSaveRules, (await servers.InfoAsync(0)).Number("rdb_saves") > savesBefore);
    }
}
