namespace RedisInfra.Redis.Files;

/// <summary>A FLUSHALL or FLUSHDB in an AOF.</summary>
/// <param name="Start">The position of the command, or of its transaction. A server can load the AOF up to it.</param>
/// <param name="Database">The database that it has emptied; null for all databases.</param>
/// <param name="Writes">The new commands between the previous flush and this flush, counted by database.</param>
public sealed record AofFlush(long Start, int? Database, IReadOnlyDictionary<int, long> Writes);

/// <summary>
/// Finds the flushes in an AOF that keeps growing. It reads each command only once. All positions count from the start
/// of the first part.
/// </summary>
public sealed class FlushFinder
{
    private Dictionary<int, long> _writes = [];
    private long _position;
    private int _database;

    /// <summary>The flushes that were appended to a part since the last call.</summary>
    /// <param name="part">The part that was read last, or a later part.</param>
    /// <param name="offset">The length of the parts before it.</param>
    /// <param name="known">The position from which commands are new.</param>
    public List<AofFlush> ReadOn(Stream part, long offset, long known)
    {
        if (_position <= known)
            _writes = [];

        List<AofFlush> flushes = [];
        part.Position = Math.Max(0, _position - offset);
        var length = AofFormat.ReadCommands(part, (command, start) => Visit(command, offset + start)).Length;
        _position = Math.Max(_position, offset + length);
        return flushes;

        void Visit(string command, long start)
        {
            var words = command.ToUpperInvariant().Split(' ');
            if (words is ["SELECT", var number] && int.TryParse(number, out var database))
                _database = database;
            else if (start >= known)
                VisitNew(words[0], start);
        }

        void VisitNew(string name, long start)
        {
            if (name is "FLUSHDB" or "FLUSHALL")
            {
                flushes.Add(new(start, name == "FLUSHDB" ? _database : null, _writes));
                _writes = [];
            }
            else if (name is not ("MULTI" or "EXEC"))
            {
                _writes[_database] = _writes.GetValueOrDefault(_database) + 1;
            }
        }
    }
}
