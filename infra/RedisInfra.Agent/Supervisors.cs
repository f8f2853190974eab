using System.Globalization;
using RedisInfra.Agent.Cluster;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Storage;
using RedisInfra.Agent.Twemproxy;
using RedisInfra.Agent.Zookeeper;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent;

/// <summary>Chooses the supervisor for a kind of server.</summary>
internal static class Supervisors
{
    public static Supervisor Create(Pod pod, ServerKind kind)
    {
        // A test pod has the variables of the declared pod, but none of its volumes.
        var folders = kind == ServerKind.TestPod ? [] : OwnedFolder.FindAll(pod);
        return folders.Count == 0
            ? CreateForServer(pod, kind)
            : new FolderSupervisor(pod, kind, folders, () => CreateForServer(pod, kind));
    }

    private static Supervisor CreateForServer(Pod pod, ServerKind kind)
    {
        var hangTimeout = ReadHangTimeout(pod);
        return kind switch
        {
            ServerKind.Proxy => new ProxySupervisor(pod, hangTimeout ?? ServerPlanner.DefaultHangTimeout),
            ServerKind.Zookeeper => new ZookeeperSupervisor(pod, hangTimeout ?? ServerPlanner.DefaultHangTimeout),
            ServerKind.Sentinel => new SentinelSupervisor(pod),
            ServerKind.Member => new SetMemberSupervisor(pod, new ServerPlanner(hangTimeout)),
            ServerKind.Cluster => new ClusterMemberSupervisor(pod, new ServerPlanner(hangTimeout)),
            _ => new ServerSupervisor(pod, kind, new ServerPlanner(hangTimeout)),
        };
    }

    private static TimeSpan? ReadHangTimeout(Pod pod) => pod.Variable(PodLayout.HangTimeout) is [_, ..] seconds
        ? TimeSpan.FromSeconds(int.Parse(seconds, CultureInfo.InvariantCulture))
        : null;
}
