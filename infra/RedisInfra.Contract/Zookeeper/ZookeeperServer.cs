using System.Globalization;

namespace RedisInfra.Contract.Zookeeper;

/// <summary>
/// One server in the ensemble's configuration: <c>server.1=host:2888:3888:participant;0.0.0.0:2181</c> (ZooKeeper,
/// "Dynamic Reconfiguration").
/// </summary>
/// <param name="Id">The server's number, from 1: the ordinal of its pod plus 1.</param>
/// <param name="Host">The server's stable name.</param>
/// <param name="Votes">False for an observer: it has the data but doesn't count for a majority.</param>
public sealed record ZookeeperServer(int Id, string Host, bool Votes = true)
{
    /// <summary>The port for clients.</summary>
    public const int ClientPort = 2181;

    /// <summary>The port at which followers connect to the leader.</summary>
    public const int PeerPort = 2888;

    /// <summary>The port for elections.</summary>
    public const int ElectionPort = 3888;

    private const string Prefix = "server.";

    /// <summary>The name of the server's pod: the first part of its host name.</summary>
    public string Pod => Host.Split('.', 2)[0];

    /// <summary>Reads a line of a configuration; null if it doesn't describe a server.</summary>
    public static ZookeeperServer? Read(string line)
    {
        if (!line.StartsWith(Prefix, StringComparison.Ordinal))
            return null;
        var (key, value) = Halves(line[Prefix.Length..], '=');
        var (address, _) = Halves(value, ';');
        var parts = address.Split(':');
        if (parts.Length is not (3 or 4) || parts[0].Length == 0)
            return null;
        if (!int.TryParse(key, NumberStyles.None, CultureInfo.InvariantCulture, out var id) || id <= 0)
            return null;

        var isObserver = parts is [_, _, _, "observer"];
        return new ZookeeperServer(id, parts[0], Votes: !isObserver);
    }

    /// <summary>The line of a configuration.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Prefix}{Id}={Host}:{PeerPort}:{ElectionPort}:{(Votes ? "participant" : "observer")};0.0.0.0:{ClientPort}");

    private static (string, string) Halves(string text, char at)
    {
        var index = text.IndexOf(at, StringComparison.Ordinal);
        return index < 0 ? (text, "") : (text[..index], text[(index + 1)..]);
    }
}
