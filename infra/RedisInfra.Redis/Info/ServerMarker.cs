using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Info;

/// <summary>
/// A string that RedisInfra stores with a server's data. It is a comment in a library of functions. Redis saves and
/// replicates such a library like a key, but never evicts or flushes it, and no client of twemproxy can reach it.
/// </summary>
/// <param name="Library">The name of the library.</param>
public sealed record ServerMarker(string Library)
{
    private const string Comment = "-- ";

    /// <summary>The ring that proxies may use.</summary>
    public static ServerMarker Fence { get; } = new("redisinfra_ring");

    /// <summary>The phase of a move.</summary>
    public static ServerMarker Move { get; } = new("redisinfra_ring_move");

    /// <summary>The restore that has found the server empty, and hasn't finished.</summary>
    public static ServerMarker Restore { get; } = new("redisinfra_restore");

    /// <summary>The source whose keys the server has taken over.</summary>
    public static ServerMarker Takeover { get; } = new("redisinfra_takeover");

    /// <summary>
    /// Whether a library is one of RedisInfra's markers, which only apply to the deployment that wrote them.
    /// </summary>
    public static bool IsMarker(string library) => library.StartsWith("redisinfra_", StringComparison.Ordinal);

    /// <summary>The command whose reply <see cref="TextOf"/> reads.</summary>
    public RespCommand Read => RespCommand.Create("FUNCTION", "LIST", "LIBRARYNAME", Library, "WITHCODE");

    /// <summary>The command that deletes the marker. It fails if there is none.</summary>
    public RespCommand Delete => RespCommand.Create("FUNCTION", "DELETE", Library);

    /// <summary>The marker's string in a reply; "" if the server has no such marker.</summary>
    public static string TextOf(RespValue reply)
    {
        // The reply lists one library, whose last field is its code.
        if (reply.Items is not [{ Items: [.., var code] }])
            return "";
        var comments = code.Text.Split('\n').Where(line => line.StartsWith(Comment, StringComparison.Ordinal));
        return string.Join('\n', comments.Select(line => line[Comment.Length..]));
    }

    /// <summary>The command that creates or replaces the marker.</summary>
    public RespCommand Write(string text)
    {
        var comments = string.Concat(text.Split('\n').Select(line => $"{Comment}{line}\n"));

        // Redis refuses a library without a function.
        var code = $"#!lua name={Library}\n{comments}redis.register_function('{Library}', function() end)";
        return RespCommand.Create("FUNCTION", "LOAD", "REPLACE", code);
    }
}
