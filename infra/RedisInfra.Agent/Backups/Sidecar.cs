using System.Net.Sockets;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>Another container of the Job's pod.</summary>
internal static class Sidecar
{
    /// <summary>The time that its program may take to open its socket.</summary>
    public static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMilliseconds(20);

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
