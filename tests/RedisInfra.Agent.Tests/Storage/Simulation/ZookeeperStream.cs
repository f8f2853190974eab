using System.Globalization;
using System.Text;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A connection to the client port of a ZooKeeper server, which answers each request at once.</summary>
internal sealed class ZookeeperStream(World world, ZookeeperMember server, ZookeeperQuorum quorum) : MemoryStream
{
    private const int WordLength = 4;

    private bool _hasSession;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        SetLength(0);
        if (buffer.Length == WordLength)
            Write(Encoding.ASCII.GetBytes(server.Answer(Encoding.ASCII.GetString(buffer.Span))));
        else if (server.Leader is not null)
            Write(Answer(new JuteReader(buffer[sizeof(int)..])).ToPacket());
        Position = 0;
        return ValueTask.CompletedTask;
    }

    private JuteWriter Answer(JuteReader request)
    {
        if (!_hasSession)
        {
            _hasSession = true;
            return new JuteWriter().Int(0).Int(10_000).Long(1).Text("key");
        }

        var reply = new JuteWriter().Int(request.Int()).Long(server.Data!.Zxid);
        return (ZookeeperRequest)request.Int() switch
        {
            ZookeeperRequest.Auth or ZookeeperRequest.CloseSession => reply.Int(0),
            ZookeeperRequest.GetData => reply.Int(0).Text(server.Answer("conf")),
            ZookeeperRequest.Reconfigure => reply.Int((int)Reconfigure(request)).Text(""),
            var other => throw world.Fail($"{server.Host} has no request {other}"),
        };
    }

    private ZookeeperError Reconfigure(JuteReader request)
    {
        var (joining, leaving, _) = (request.Text(), request.Text(), request.Text());
        var current = server.Configuration;
        if (request.Long() != current.Version)
            return ZookeeperError.BadVersion;

        var next = ZookeeperServer.Read(joining) is { } voter
            ? current.With(voter)
            : current.Without(int.Parse(leaving, CultureInfo.InvariantCulture));
        var isCommitted = quorum.TryCommit(server.Leader!, server.Keys, next);
        return isCommitted ? ZookeeperError.Ok : ZookeeperError.NewConfigNoQuorum;
    }
}
