using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>A named client of a server: a line of <c>CLIENT LIST</c>.</summary>
/// <param name="Id">Its id at that server.</param>
/// <param name="Address">Its address, as the server sees it.</param>
/// <param name="Name">Its name.</param>
/// <param name="Idle">Seconds since its last command.</param>
internal sealed record NamedClient(string Id, string Address, string Name, string Idle)
{
    /// <summary>Reads the clients whose names have a prefix, and can be trusted.</summary>
    public static ImmutableArray<NamedClient> Read(string list, string prefix, ClusterAccess access)
    {
        var clients = ImmutableArray.CreateBuilder<NamedClient>();
        // A server has thousands of clients, and rarely one with this prefix, so only matching lines are parsed.
        var wanted = $" name={prefix}";
        foreach (var line in list.AsSpan().EnumerateLines())
        {
            if (!line.Contains(wanted, StringComparison.Ordinal))
                continue;
            var client = InfoText.ParseClient(line.ToString());
            if (access.TrustsNameOf(client))
                clients.Add(new(client.Text("id"), client.Text("addr"), client.Text("name"), client.Text("idle")));
        }
        return clients.ToImmutable();
    }
}
