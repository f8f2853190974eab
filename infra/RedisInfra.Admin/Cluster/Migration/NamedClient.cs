using System.Collections.Immutable;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>A named client of a server: a line of <c>CLIENT LIST</c>.</summary>
/// <param name="Id">Its id at that server.</param>
/// <param name="Address">Its address, as the server sees it.</param>
/// <param name="Name">Its name.</param>
/// <param name="Idle">Seconds since its last command.</param>
internal sealed record NamedClient(string Id, string Address, string Name, string Idle)
{
    /// <summary>Reads the clients whose names have a prefix.</summary>
    public static ImmutableArray<NamedClient> Read(string list, string prefix)
    {
        var clients = ImmutableArray.CreateBuilder<NamedClient>();
        // A server has thousands of clients, and rarely one with this prefix, so only matching lines are parsed.
        var wanted = $" name={prefix}";
        foreach (var line in list.AsSpan().EnumerateLines())
        {
            if (!line.Contains(wanted, StringComparison.Ordinal))
                continue;
            clients.Add(new NamedClient(
                Field(line, "id"), Field(line, "addr"), Field(line, "name"), Field(line, "idle")));
        }
        return clients.ToImmutable();
    }

    private static string Field(ReadOnlySpan<char> line, string name)
    {
        foreach (var part in line.Split(' '))
        {
            var field = line[part];
            var isMatch = field.Length > name.Length && field[name.Length] == '=' && field.StartsWith(name);
            if (isMatch)
                return field[(name.Length + 1)..].ToString();
        }
        return "";
    }
}
