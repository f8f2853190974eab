using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// Connects with TLS, at the plain-text port plus 1. Members that don't have TLS yet, or don't have it any more, are
/// reached in plain text, but only through a tunnel, which is encrypted itself.
/// </summary>
public sealed class SecureConnector(IMemberConnector inner, TlsSettings tls) : IMemberConnector
{
    private static readonly int[] s_plainPorts = [6379, 26379];

    /// <inheritdoc/>
    public bool CanReachAnnounced => false;

    /// <inheritdoc/>
    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        var isPlain = s_plainPorts.Contains(member.Port);
        var plainPort = isPlain ? member.Port : member.Port - 1;
        var tlsPort = plainPort + 1;
        try
        {
            var stream = await inner.ConnectAsync(member with { Port = tlsPort }, cancellationToken);
            return await tls.WrapAsync(stream, member.Host, cancellationToken);
        }
        catch (Exception exception) when (!inner.CanReachAnnounced
            && exception is IOException or RedisConnectionException { InnerException: IOException })
        {
            return await inner.ConnectAsync(member with { Port = plainPort }, cancellationToken);
        }
    }

    /// <inheritdoc/>
    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        inner.GossipIpAsync(member, cancellationToken);
}
