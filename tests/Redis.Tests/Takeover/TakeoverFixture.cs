using System.Text.RegularExpressions;
using Redis.Tests.Backups;
using RedisInfra.Admin.Takeover;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Takeover;

/// <summary>The deadline of a takeover's test, and commands for servers that disconnect their clients.</summary>
public abstract class TakeoverFixture : IDisposable
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(8));

    protected CancellationToken Token => _deadline.Token;

    public void Dispose()
    {
        _deadline.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected Task<BackedUpServers> StartAsync(
        BackupTopology topology, string version = TestServers.System) =>
        BackedUpServers.StartAsync(topology, topology == BackupTopology.Standalone ? 1 : 3, 0, Token, version);

    private protected async Task<string> SettingsAsync(BackedUpServers servers) => string.Join(
        '\n',
        (await ReconnectedAsync(servers, "CONFIG GET *")).Items.Chunk(2)
            .Select(pair => $"{pair[0].Text} {pair[1].Text}").Order());

    private protected async Task<string> WriteAsync(BackedUpServers servers, int server = 0) =>
        (await ReconnectedAsync(servers, "DEL nothing", server)).ErrorCode;

    private protected async Task<RespValue> ReconnectedAsync(
        BackedUpServers servers, string command, int server = 0)
    {
        var place = new ServerLocation("127.0.0.1", servers[server].Port);
        await using var connection = await new ServerAccess().ConnectAsync(place, Token);
        return (await connection.ExecuteManyAsync([RespCommand.Create(command.Split(' '))], Token))[0];
    }

    /// <summary>Without the counters of a client, the note, and the few milliseconds that expiries gain.</summary>
    private protected async Task<List<string>> DigestAsync(BackedUpServers servers, params int[] masters)
    {
        for (var shard = 0; shard < servers.Declared.Count; shard++)
        {
            await Xunit.Record.ExceptionAsync(() => servers.SendAsync(shard, "PING"));
            await ReconnectedAsync(servers, "FUNCTION DELETE redisinfra_takeover", shard);
        }

        return
        [
            .. (await SampleData.DigestAsync(servers, masters)).Where(line => !line.Contains(" counter:"))
                .Select(line => Regex.Replace(line, @" 40000000\d{5} ", " later ")),
        ];
    }
}
