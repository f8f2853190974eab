using System.Buffers.Binary;
using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>
/// Lists the keys of a snapshot (RDB). It only finds out where each value ends, and doesn't check what is in it. A
/// value doesn't begin with its size, so the reader has to stop at an encoding that it doesn't know. It knows all
/// encodings up to Redis 8.8 and Valkey 9.1 (rdbSaveObject in rdb.c).
/// </summary>
internal sealed class SnapshotReader
{
    private const int SignatureBytes = 9;
    private const int MaxKeyBytes = 16 << 20;
    private const int StreamIdBytes = 16;
    private const int TimeBytes = 8;

    /// <summary>Roughly what a server needs beside the bytes of a string: a header, and an entry in a table.</summary>
    private const int MemoryPerString = 32;

    private readonly Stream _file;
    private readonly SnapshotCursor _cursor;
    private readonly int _version;
    private readonly Dictionary<long, string> _moduleTypes = [];
    private long _memory;
    private long _longestString;

    private SnapshotReader(Stream file)
    {
        _file = file;
        _cursor = new(file);
        var signature = Encoding.ASCII.GetString(_cursor.ReadBytes(SignatureBytes));
        _version = int.Parse(string.Concat(signature.Where(char.IsAsciiDigit)), CultureInfo.InvariantCulture);
    }

    private bool IsValkey => _version >= DumpFormat.FirstOfValkey;

    /// <summary>Lists the keys in the order of the file, also those that have expired.</summary>
    /// <exception cref="FormatException">The file has something that this reader doesn't know.</exception>
    /// <exception cref="EndOfStreamException">The file is incomplete.</exception>
    public static IEnumerable<SnapshotKey> ReadKeys(Stream file) => new SnapshotReader(file).ReadRecords();

    /// <summary>
    /// The numbers of all keys, and of keys without a TTL, by database. Null if this reader can't list all keys.
    /// </summary>
    public static Dictionary<int, (long All, long Persistent)>? CountKeys(Stream file)
    {
        try
        {
            file.Position = 0;
            Dictionary<int, (long All, long Persistent)> counts = [];
            foreach (var key in ReadKeys(file))
            {
                var (all, persistent) = counts.GetValueOrDefault(key.Database);
                counts[key.Database] = (all + 1, persistent + (key.Expiry == SnapshotKey.NoExpiry ? 1 : 0));
            }

            return counts;
        }
        catch (Exception exception) when (exception is FormatException or EndOfStreamException)
        {
            return null;
        }
    }

    private IEnumerable<SnapshotKey> ReadRecords()
    {
        var database = 0;
        var expiry = SnapshotKey.NoExpiry;
        while (true)
        {
            var first = _cursor.ReadByte();
            switch ((SnapshotOpcode)first)
            {
                case SnapshotOpcode.End:
                    yield break;
                case SnapshotOpcode.Database:
                    database = (int)_cursor.ReadLength();
                    break;
                case SnapshotOpcode.ExpiryInMilliseconds:
                    expiry = BinaryPrimitives.ReadInt64LittleEndian(_cursor.ReadBytes(sizeof(long)));
                    break;
                case SnapshotOpcode.ExpiryInSeconds:
                    expiry = 1000L * BinaryPrimitives.ReadInt32LittleEndian(_cursor.ReadBytes(sizeof(int)));
                    break;
                case >= SnapshotOpcode.SlotImport and var other:
                    SkipRecord(other);
                    break;
                default:
                    var name = _cursor.ReadString(MaxKeyBytes) ?? throw new FormatException("a key is too long");
                    yield return new(database, name, expiry, ReadValue(first));
                    expiry = SnapshotKey.NoExpiry;
                    break;
            }
        }
    }

    private void SkipRecord(SnapshotOpcode opcode)
    {
        switch (opcode)
        {
            case SnapshotOpcode.SlotSizes:
                SkipNumbers(3);
                break;
            case SnapshotOpcode.DatabaseSizes:
                SkipNumbers(2);
                break;
            case SnapshotOpcode.IdleTime:
                SkipNumbers(1);
                break;
            case SnapshotOpcode.Frequency:
                _cursor.Skip(1);
                break;
            case SnapshotOpcode.Field:
                SkipStrings(2);
                break;
            case SnapshotOpcode.Function:
                SkipStrings(1);
                break;
            case SnapshotOpcode.ModuleData:
                SkipModule();
                break;
            default:
                throw new FormatException($"a record has the unknown opcode {(int)opcode}");
        }
    }

    private SnapshotValue ReadValue(byte encoding)
    {
        var offset = _cursor.Position;
        _memory = 0;
        _longestString = 0;
        var type = encoding switch
        {
            0 => SkipOneString("string"),
            10 => SkipOneString("list"),
            11 or 20 => SkipOneString("set"),
            12 or 17 => SkipOneString("zset"),
            9 or 13 or 16 => SkipOneString("hash"),
            7 => SkipModule(),
            15 or 19 or 21 => SkipStream(encoding),
            26 or 27 when !IsValkey => SkipStream(encoding),
            28 when !IsValkey => SkipArray(),
            24 or 25 when !IsValkey => SkipHashWithExpiries(isListpack: encoding == 25),
            _ => SkipCollection(encoding),
        };
        var bytes = _cursor.Position - offset;
        return new(type, encoding, _version, _file, offset, bytes)
        {
            Memory = Math.Max(_memory, bytes),
            LongestString = _longestString,
        };
    }

    private string SkipOneString(string type)
    {
        SkipStrings(1);
        return type;
    }

    /// <summary>Skips a number of elements, and these elements.</summary>
    private string SkipCollection(byte encoding)
    {
        // An element consists of numbers, then strings, and then a fixed number of bytes: a score, or an expiry time.
        var (type, numbers, strings, bytes) = encoding switch
        {
            1 or 14 => ("list", 0, 1, 0),
            18 => ("list", 1, 1, 0),
            2 => ("set", 0, 1, 0),
            3 => ("zset", 0, 1, 0),
            5 => ("zset", 0, 1, sizeof(double)),
            4 => ("hash", 0, 2, 0),
            22 when IsValkey => ("hash", 0, 2, TimeBytes),
            _ => throw new FormatException($"a value has the unknown encoding {encoding}"),
        };
        for (var left = _cursor.ReadLength(); left > 0; left--)
        {
            SkipNumbers(numbers);
            SkipStrings(strings);
            _cursor.Skip(bytes);
            if (encoding == 3)
                SkipScoreAsText();
        }

        return type;
    }

    /// <summary>The three highest lengths stand for the infinities and for NaN.</summary>
    private void SkipScoreAsText()
    {
        var length = _cursor.ReadByte();
        _cursor.Skip(length < 253 ? length : 0);
    }

    private string SkipHashWithExpiries(bool isListpack)
    {
        _cursor.Skip(TimeBytes); // The earliest expiry time.
        if (isListpack)
            return SkipOneString("hash");

        for (var fields = _cursor.ReadLength(); fields > 0; fields--)
        {
            SkipNumbers(1);
            SkipStrings(2);
        }

        return "hash";
    }

    /// <summary>Each of the encodings 15, 19, 21, 26 and 27 adds something to the encoding before it.</summary>
    private string SkipStream(byte encoding)
    {
        SkipStrings(2 * _cursor.ReadLength()); // The first id and the entries of each node.
        SkipNumbers(encoding >= 19 ? 8 : 3); // The length, ids and counters.
        for (var groups = _cursor.ReadLength(); groups > 0; groups--)
            SkipConsumerGroup(encoding);
        if (encoding < 26)
            return "stream";

        // The settings, ids and counters with which the stream finds repeated messages.
        SkipNumbers(2);
        for (var producers = _cursor.ReadLength(); producers > 0; producers--)
        {
            SkipStrings(1);
            for (var messages = _cursor.ReadLength(); messages > 0; messages--)
            {
                SkipStrings(1);
                SkipNumbers(2);
            }
        }

        SkipNumbers(2);
        return "stream";
    }

    private void SkipConsumerGroup(byte encoding)
    {
        SkipStrings(1);
        SkipNumbers(encoding >= 19 ? 3 : 2); // The last id, and the number of entries that were read.
        for (var pending = _cursor.ReadLength(); pending > 0; pending--)
        {
            _cursor.Skip(StreamIdBytes + TimeBytes);
            SkipNumbers(1);
        }

        for (var consumers = _cursor.ReadLength(); consumers > 0; consumers--)
        {
            SkipStrings(1);
            _cursor.Skip(encoding >= 21 ? 2 * TimeBytes : TimeBytes);
            _cursor.Skip(StreamIdBytes * _cursor.ReadLength());
        }

        if (encoding >= 27)
            _cursor.Skip(StreamIdBytes * _cursor.ReadLength()); // The entries that XNACK has released.
    }

    private string SkipArray()
    {
        var elements = _cursor.ReadLength();
        var hasInsertIndex = _cursor.ReadLength() == 1;
        SkipNumbers(hasInsertIndex ? 1 : 0);
        for (; elements > 0; elements--)
        {
            SkipNumbers(1); // The index.
            switch (_cursor.ReadLength())
            {
                case 0 or 3:
                    SkipStrings(1);
                    break;
                case 1 or 2: // An integer or a floating-point number.
                    _cursor.Skip(sizeof(long));
                    break;
                default:
                    throw new FormatException("an array has an element of an unknown kind");
            }
        }

        return "array";
    }

    /// <returns>The name of the module's type.</returns>
    private string SkipModule()
    {
        var id = _cursor.ReadLength();
        _cursor.SkipModuleValues();
        if (_moduleTypes.TryGetValue(id, out var type))
            return type;
        return _moduleTypes[id] = DumpFormat.ModuleTypeOf(id);
    }

    private void SkipStrings(long count)
    {
        for (; count > 0; count--)
        {
            var length = _cursor.SkipString();
            _memory += length + MemoryPerString;
            _longestString = Math.Max(_longestString, length);
        }
    }

    private void SkipNumbers(int count)
    {
        for (; count > 0; count--)
            _cursor.ReadLength();
    }
}
