using System.Net;
using System.Net.Sockets;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The connection between a Job and the command that has started it, through the Kubernetes API.</summary>
internal static class JobTunnel
{
    /// <summary>
    /// If the command that started the Job was killed and never connects, the Job ends after this time.
    /// </summary>
    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromMinutes(2);

    /// <param name="digest">The digest of the secret that only the command which started this Job knows.</param>
    /// <param name="activity">What the command shows meanwhile.</param>
    public static async Task<Stream> AcceptAsync(string digest, string activity)
    {
        using var deadline = new CancellationTokenSource(s_connectTimeout);
        using var listener = new TcpListener(JobPod.Address ?? IPAddress.Loopback, PodLayout.CallPort);
        listener.Start();
        JobPod.Log.Write(LogLine.Listen, activity);
        var tunnel = new NetworkStream(await listener.AcceptSocketAsync(deadline.Token), ownsSocket: true);
        var secret = new byte[BackupTransfer.TokenBytes];
        await tunnel.ReadExactlyAsync(secret, deadline.Token);
        if (BackupTransfer.Digest(secret) != digest)
            throw new IOException("somebody else has connected to the Job, and got nothing");
        return tunnel;
    }
}
