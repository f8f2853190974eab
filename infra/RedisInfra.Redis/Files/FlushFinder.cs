namespace RedisInfra.Redis.Files;

/// <summary>A FLUSHALL or FLUSHDB in a part of an AOF.</summary>
/// <param name="Start">The position of the command, or of its transaction. A server can load the part up to it.</param>
/// <param name="Database">The database that it has emptied; null for all databases.</param>
/// <param name="IsOwn">Whether RedisInfra has sent it.</param>
public sealed record AofFlush(long Start, int? Database, bool IsOwn);

/// <summary>Finds the flushes in a part of an AOF that keeps growing. It reads each command only once.</summary>
public sealed class FlushFinder
{
    /// <summary>
    /// FLUSHALL as RedisInfra spells it. Servers ignore the case, but keep it in the AOF and pass it to their replicas.
    /// </summary>
    public const string OwnFlush = "fLUSHALL";

    private long _position;
    private int _database;

    /// <summary>The flushes that were appended since the last call.</summary>
    public List<AofFlush> ReadOn(Stream part)
    {
        List<AofFlush> flushes = [];
        part.Position = _position;
        _position = AofFormat.ReadCommands(part, Visit).Length;
        return flushes;

        void Visit(string command, long start)
        {
            var words = command.Split(' ');
            switch (words[0].ToUpperInvariant())
            {
                case "SELECT" when int.TryParse(words[^1], out var database):
                    _database = database;
                    break;
                case "FLUSHDB":
                    flushes.Add(new(start, _database, IsOwn: false));
                    break;
                case "FLUSHALL":
                    flushes.Add(new(start, Database: null, IsOwn: words[0] == OwnFlush));
                    break;
            }
        }
    }
}
