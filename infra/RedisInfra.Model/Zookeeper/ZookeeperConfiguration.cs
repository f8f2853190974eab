using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Model.Zookeeper;

/// <summary>The voting servers, as the ensemble stores them in <c>/zookeeper/config</c>.</summary>
/// <param name="Version">The configuration's version. Each change raises it, and a change based on an older version is
/// refused.</param>
/// <param name="Servers">The servers, by their numbers.</param>
public sealed record ZookeeperConfiguration(long Version, ImmutableArray<ZookeeperServer> Servers)
{
    private const string VersionKey = "version=";

    /// <summary>The servers that vote.</summary>
    public IEnumerable<ZookeeperServer> Voters => Servers.Where(server => server.Votes);

    /// <summary>Parses the content of the znode; null if it contains no server.</summary>
    public static ZookeeperConfiguration? Read(string text)
    {
        long version = 0;
        var servers = new List<ZookeeperServer>();
        foreach (var line in text.Split('\n', StringSplitOptions.TrimEntries))
        {
            if (ZookeeperServer.Read(line) is { } server)
            {
                servers.Add(server);
            }
            else if (line.StartsWith(VersionKey, StringComparison.Ordinal)
                && long.TryParse(
                    line[VersionKey.Length..], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture,
                    out var number))
            {
                version = number;
            }
        }

        return servers.Count == 0
            ? null
            : new ZookeeperConfiguration(version, [.. servers.OrderBy(server => server.Id)]);
    }

    /// <summary>The configuration with one more voter.</summary>
    public ZookeeperConfiguration With(ZookeeperServer server) => this with
    {
        Servers = [.. Servers.Where(other => other.Id != server.Id).Append(server).OrderBy(other => other.Id)],
    };

    /// <summary>The configuration without one server.</summary>
    public ZookeeperConfiguration Without(int id) =>
        this with { Servers = [.. Servers.Where(server => server.Id != id)] };
}
