using System.Text;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Simulation.Commands;

/// <summary>Replies that are given often.</summary>
internal static class Replies
{
    public static RespValue Ok { get; } = Simple("OK");

    public static RespValue NoKey { get; } = Simple("NOKEY");

    public static RespValue Simple(string text) =>
        RespValue.Create(RespKind.SimpleString, Encoding.UTF8.GetBytes(text));

    public static RespValue Error(string text) => RespValue.Create(RespKind.Error, Encoding.UTF8.GetBytes(text));

    public static RespValue Texts(params IEnumerable<string> texts) =>
        RespValue.Create([.. texts.Select(RespValue.Bulk)]);
}
