using System.Net.Sockets;
using RedisInfra.Agent.Adapters;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Another container of the Job's pod.</summary>
internal static class Sidecar
{
    /// <summary>The time that its program may take to open its socket.</summary>
    public static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>The options for a Redis server that listens at a Unix socket.</summary>
    public static RespConnectionOptions OptionsOf(string name, string socket) => new()
    {
        Name = name,
        Connect = async _ => new NetworkStream(await ConnectAsync(socket), ownsSocket: true),
        ConnectTimeout = StartTimeout,
        CommandTimeout = StoredBackup.LongestRun,
    };

    /// <summary>Changes the settings of a server. Settings that the server refuses are skipped.</summary>
    public static Task TrySetAsync(KeyServer server, IEnumerable<KeyValuePair<string, string>> settings) =>
        server.SendAsync(
            [.. settings.Select(setting => RespCommand.Create("CONFIG", "SET", setting.Key, setting.Value))], default);

    public static async Task<Socket> ConnectAsync(string socket)
    {
        var endPoint = new UnixDomainSocketEndPoint(JobPod.PathOf(socket));
        var wait = new Wait($"the socket {socket} to open", StartTimeout, s_retryInterval, TimeProvider.System);
        while (true)
        {
            try
            {
                return await SocketNetwork.OpenSocketAsync(endPoint, CancellationToken.None);
            }
            catch (SocketException)
            {
                if (!await wait.TryPauseAsync(CancellationToken.None))
                    throw;
            }
        }
    }
}
