using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Lists the keys of one server in parts. Keys that exist all the time are included; some may be listed twice.
/// </summary>
/// <param name="pattern">As for SCAN; null for all keys.</param>
internal sealed class KeyScan(KeyServer server, string? pattern = null)
{
    private string _cursor = "0";

    /// <summary>Whether all keys have been listed.</summary>
    public bool IsDone { get; private set; }

    /// <exception cref="RedisErrorException">The server refused the command.</exception>
    public async Task<List<ReadOnlyMemory<byte>>> NextAsync(CancellationToken cancellationToken)
    {
        var scan = pattern is null
            ? RespCommand.Create("SCAN", _cursor, "COUNT", "1000")
            : RespCommand.Create("SCAN", _cursor, "COUNT", "1000", "MATCH", pattern);
        var reply = await server.ExecuteAsync(scan, cancellationToken);
        _cursor = reply.Items[0].Text;
        IsDone = _cursor == "0";
        return [.. reply.Items[1].Items.Select(key => key.Bytes)];
    }

    /// <summary>Calls <paramref name="act"/> with each part until the end.</summary>
    public async Task EachAsync(Action<IEnumerable<ReadOnlyMemory<byte>>> act, CancellationToken cancellationToken)
    {
        while (!IsDone)
            act(await NextAsync(cancellationToken));
    }
}
