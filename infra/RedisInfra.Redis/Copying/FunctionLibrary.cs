using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>A library of functions, as a server reports it.</summary>
/// <param name="Name">Its name, which is unique at a server.</param>
/// <param name="Engine">The engine that runs it.</param>
/// <param name="Code">Its code for FUNCTION LOAD.</param>
internal sealed record FunctionLibrary(RespValue Name, RespValue Engine, RespValue Code)
{
    /// <summary>The command that lists libraries. Servers before version 7 don't know it.</summary>
    public static RespCommand ListCommand { get; } = RespCommand.Create("FUNCTION", "LIST", "WITHCODE");

    /// <summary>Reads the libraries from a reply, sorted by name; none if it is an error.</summary>
    /// <exception cref="FormatException">A library has no name or code.</exception>
    public static IReadOnlyList<FunctionLibrary> Read(RespValue reply)
    {
        if (reply.Kind != RespKind.Array)
            return [];
        var libraries = reply.Items.Select(
            item => new FunctionLibrary(item.Field("library_name"), item.Field("engine"), item.Field("library_code")));
        return [.. libraries.OrderBy(library => library.Name.Text, StringComparer.Ordinal)];
    }
}
