using RedisInfra.Admin.Zookeeper;

namespace Lab.Tests.Harness;

/// <summary>Nodes of an ensemble, as its clients use them; RedisInfra itself only reads the configuration.</summary>
internal static class ZookeeperNodes
{
    // ZooDefs.OpCode
    private const ZookeeperRequest Create = (ZookeeperRequest)1;
    private const ZookeeperRequest Exists = (ZookeeperRequest)3;
    private const ZookeeperRequest SetData = (ZookeeperRequest)5;

    /// <summary>Makes a node that everybody may read and change.</summary>
    public static Task CreateAsync(this ZookeeperConnection connection, string path, string data, bool isEphemeral)
    {
        const int AllRights = 31;
        return connection.SendAsync(
            Create,
            writer => writer.Text(path).Text(data).Int(1).Int(AllRights).Text("world").Text("anyone")
                .Int(isEphemeral ? 1 : 0),
            CancellationToken.None);
    }

    /// <summary>Writes a node, whatever its version.</summary>
    public static Task WriteAsync(this ZookeeperConnection connection, string path, string data) =>
        connection.SendAsync(SetData, writer => writer.Text(path).Text(data).Int(-1), CancellationToken.None);

    /// <summary>Which session an ephemeral node belongs to; 0 for a node that stays, null when there is none.</summary>
    public static async Task<long?> OwnerAsync(this ZookeeperConnection connection, string path)
    {
        try
        {
            var reply = await connection.SendAsync(
                Exists, writer => writer.Text(path).Flag(false), CancellationToken.None);
            // czxid, mzxid, ctime, mtime; version, cversion, aversion; then the owner.
            for (var i = 0; i < 4; i++)
                reply.Long();
            for (var i = 0; i < 3; i++)
                reply.Int();
            return reply.Long();
        }
        catch (ZookeeperException refused) when (refused.Error == ZookeeperError.NoNode)
        {
            return null;
        }
    }
}
