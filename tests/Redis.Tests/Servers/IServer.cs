using RedisInfra.Redis.Resp;

namespace Redis.Tests.Servers;

/// <summary>A server that takes commands from its default user.</summary>
internal interface IServer
{
    Task<RespValue[]> SendAsync(CancellationToken cancellationToken, params RespCommand[] commands);
}
