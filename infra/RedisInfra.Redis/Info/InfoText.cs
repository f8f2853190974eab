using System.Globalization;

namespace RedisInfra.Redis.Info;

/// <summary>
/// The fields of <c>INFO</c> and <c>CLUSTER INFO</c>: "name:value" lines, with "# Section" lines between.
/// </summary>
public sealed class InfoText
{
    /// <summary>
    /// The port that a backup reports while it gets a snapshot. Servers list the backup among their replicas, although
    /// it isn't a replica. Sentinels skip it too, because no such port exists.
    /// </summary>
    public const string PortOfBackups = "65536";

    private const string CommandPrefix = "cmdstat_";

    private static readonly string[] s_notData =
        ["used_memory_startup", "mem_total_replication_buffers", "mem_clients_normal", "mem_aof_buffer"];

    private readonly Dictionary<string, string> _fields;

    private InfoText(Dictionary<string, string> fields) => _fields = fields;

    /// <summary>Number of keys in all databases, from the lines <c>db0:keys=…</c>.</summary>
    public long KeyCount => InAllDatabases("keys");

    /// <summary>Whether the server is loading its files, from the section persistence.</summary>
    public bool IsLoading => Number("loading") != 0;

    /// <summary>The server's clock in microseconds since 1970, from the section server; 0 if it is unknown.</summary>
    public long ServerTimeUsec => Number("server_time_usec");

    /// <summary>The number of indexes of the search module. The default sections of INFO lack it.</summary>
    public long SearchIndexes => Number("search_number_of_indexes");

    /// <summary>What the server holds. It needs the sections keyspace, memory and persistence.</summary>
    public ServerContents Contents => new(
        KeyCount, HasFunctions: Number("number_of_libraries") > 0 || Number("number_of_functions") > 0, IsLoading);

    /// <summary>Number of keys with an expiry in all databases.</summary>
    public long ExpiringKeyCount => InAllDatabases("expires");

    /// <summary>Number of keys without an expiry in all databases.</summary>
    public long PersistentKeyCount => KeyCount - ExpiringKeyCount;

    /// <summary>Number of hashes with fields that expire, as Redis or Valkey calls them.</summary>
    public long ExpiringHashCount => InAllDatabases("subexpiry") + InAllDatabases("keys_with_volatile_items");

    /// <summary>The memory of keys and values: without the process itself, and without buffers.</summary>
    public long DataMemory => Math.Max(0, Number("used_memory") - s_notData.Sum(Number));

    /// <summary>The bytes that the server compares with its maxmemory.</summary>
    public long CountedMemory => Number("used_memory") - Number("mem_not_counted_for_evict");

    /// <summary>The numbers of the databases that have keys.</summary>
    public IEnumerable<int> Databases => _fields.Keys.Where(name => IsNumbered(name, "db"))
        .Select(name => int.TryParse(name.AsSpan("db".Length), CultureInfo.InvariantCulture, out var n) ? n : 0);

    /// <summary>The number of keys without an expiry in each database that has such keys.</summary>
    public IReadOnlyDictionary<int, long> PersistentKeys => Databases.Order()
        .Select(number => (Database: number, Line: Text($"db{number}")))
        .Select(entry => (entry.Database, Keys: Part(entry.Line, "keys") - Part(entry.Line, "expires")))
        .Where(entry => entry.Keys > 0)
        .ToDictionary();

    /// <summary>
    /// The fields of each connected replica, such as ip, state and offset, from the lines <c>slave0:…</c> of a master.
    /// </summary>
    public IEnumerable<InfoText> Replicas => _fields.Where(entry => IsNumbered(entry.Key, "slave"))
        .Select(entry => Parse(entry.Value.Replace(',', '\n').Replace('=', ':')))
        .Where(replica => replica.Text("port") != PortOfBackups);

    /// <summary>The commands that have run since the start, from <c>INFO commandstats</c>: "xgroup|create".</summary>
    public IEnumerable<string> Commands => _fields.Keys
        .Where(name => name.StartsWith(CommandPrefix, StringComparison.Ordinal))
        .Select(name => name[CommandPrefix.Length..]);

    /// <summary>
    /// The memory in use, plus the memory that the replication backlog will still take when writes fill it.
    /// </summary>
    public long CommittedMemory
    {
        get
        {
            var unusedBacklog = Math.Max(0, Number("repl_backlog_size") - Number("repl_backlog_histlen"));
            return Number("used_memory") + (Number("repl_backlog_active") * unusedBacklog);
        }
    }

    /// <summary>Reads the text; a later field of the same name wins.</summary>
    public static InfoText Parse(string text)
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var line in text.Split('\n',
            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            var colon = line.IndexOf(':');
            if (line[0] != '#' && colon > 0)
                fields[line[..colon]] = line[(colon + 1)..];
        }
        return new InfoText(fields);
    }

    /// <summary>Reads a line of <c>CLIENT LIST</c>, whose fields are "name=value" with spaces between.</summary>
    public static InfoText ParseClient(string line) => Parse(line.Replace(' ', '\n').Replace('=', ':'));

    /// <summary>The number of keys in one database.</summary>
    public long KeyCountOf(int database) => Part(Text($"db{database}"), "keys");

    /// <summary>A field's text, or "" if the server doesn't have it.</summary>
    public string Text(string name) => _fields.GetValueOrDefault(name, "");

    /// <summary>A field's number, or 0 if the server doesn't have it.</summary>
    public long Number(string name)
    {
        var isNumber = long.TryParse(
            Text(name), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value);
        return isNumber ? value : 0;
    }

    /// <summary>How often a command has run since the start, from <c>INFO commandstats</c>.</summary>
    public long Calls(string command) => Part(Text(CommandPrefix + command), "calls");

    /// <summary>How often a command has run since the start without an error.</summary>
    public long SuccessfulCalls(string command) => Calls(command) - Part(Text(CommandPrefix + command), "failed_calls");

    /// <summary>How many replies have had an error code since the start, from <c>INFO errorstats</c>.</summary>
    public long Errors(string code) => Part(Text($"errorstat_{code}"), "count");

    private long InAllDatabases(string name) =>
        _fields.Where(entry => IsNumbered(entry.Key, "db")).Sum(entry => Part(entry.Value, name));

    /// <summary>Whether a name is a prefix and a number. Redis 8 also has <c>db0_distrib_strings_sizes</c>.</summary>
    private static bool IsNumbered(string name, string prefix)
    {
        if (name.Length <= prefix.Length || !name.StartsWith(prefix, StringComparison.Ordinal))
            return false;
        return name[prefix.Length..].All(char.IsAsciiDigit);
    }

    /// <summary>Reads a number from a value such as "keys=3,expires=1"; 0 if there is none.</summary>
    private static long Part(string value, string name)
    {
        foreach (var part in value.Split(','))
        {
            if (part.StartsWith(name + "=", StringComparison.Ordinal)
                && long.TryParse(part.AsSpan(name.Length + 1), CultureInfo.InvariantCulture, out var number))
            {
                return number;
            }
        }
        return 0;
    }
}
