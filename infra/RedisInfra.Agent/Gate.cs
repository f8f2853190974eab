using System.Text;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>
/// The named pipe at which the start script of a proxy or a ZooKeeper server waits for lines. The agent can't start
/// programs of another container itself.
/// </summary>
internal static class Gate
{
    private static readonly string s_path = Pod.PathOf(PodLayout.Gate);

    /// <summary>Whether the script waits.</summary>
    public static bool IsWatched
    {
        get
        {
            using var pipe = Linux.OpenPipe(s_path);
            return pipe is not null;
        }
    }

    public static void Send(string line)
    {
        using var pipe = new FileStream(
            Linux.OpenPipe(s_path) ?? throw new IOException("the server's container has ended"), FileAccess.Write);
        pipe.Write(Encoding.ASCII.GetBytes($"{line}\n"));
    }
}
