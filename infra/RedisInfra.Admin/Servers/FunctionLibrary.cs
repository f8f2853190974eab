using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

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

    /// <summary>
    /// Copies all libraries of a member to another member that has none. Doesn't use FUNCTION DUMP and RESTORE, because
    /// an older server always refuses the dump of a newer server. Loads all libraries or none: a subset would look like
    /// a different set of functions to the next run.
    /// </summary>
    /// <exception cref="RedisErrorException">A library was refused; the member has none of them.</exception>
    public static async Task CopyAsync(INodes nodes, Member from, Member to, CancellationToken cancellationToken)
    {
        var listed = await nodes.ExecuteAsync(from, [ListCommand], cancellationToken);
        var libraries = Read(listed[0]);
        if (libraries.Count == 0)
            return;
        var commands = libraries.Select(library => RespCommand.OfBinary(["FUNCTION", "LOAD"], library.Code.Bytes));
        var replies = await nodes.ExecuteAsync(to, RespCommand.Transaction(commands), cancellationToken);
        var loads = replies[^1].Items;
        var refused = loads.ToList().FindIndex(load => load.IsError);
        if (refused < 0)
            return;

        var deletes = libraries.Where((_, i) => !loads[i].IsError)
            .Select(library => RespCommand.OfBinary(["FUNCTION", "DELETE"], library.Name.Bytes));
        await nodes.SendAsync(to, [.. deletes], default, cancellationToken);
        throw new RedisErrorException($"FUNCTION LOAD of {libraries[refused].Name.Text}", loads[refused].Text);
    }
}
