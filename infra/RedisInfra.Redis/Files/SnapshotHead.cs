using System.Buffers.Binary;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>What a snapshot (RDB) has before its first key.</summary>
/// <param name="Signature">Its first bytes, such as "REDIS0012".</param>
/// <param name="Fields">Such as repl-id and repl-offset.</param>
/// <param name="IsEmpty">Whether it ends there.</param>
public sealed record SnapshotHead(string Signature, IReadOnlyDictionary<string, string> Fields, bool IsEmpty)
{
    private const int SignatureBytes = 9, LongestText = 64;
    private const byte SlotImport = 0xF3, Function = 0xF5, ModuleData = 0xF7, Field = 0xFA, End = 0xFF;

    /// <summary>Whether Valkey was importing slots. Outside of a cluster, it crashes when it loads the file.</summary>
    public bool ImportsSlots { get; init; }

    /// <summary>The history that its offset is in; null if it has none.</summary>
    public string? ReplicationId => Fields.GetValueOrDefault("repl-id");

    /// <summary>Its replication offset; null if it has none.</summary>
    public long? Offset => long.TryParse(Fields.GetValueOrDefault("repl-offset"), out var offset) ? offset : null;

    /// <summary>As far as it can be read. The server finds out whether it is damaged.</summary>
    public static SnapshotHead Read(Stream file)
    {
        using var reader = new BinaryReader(file, Encoding.ASCII, leaveOpen: true);
        file.Position = 0;
        var fields = new Dictionary<string, string>();
        var head = new SnapshotHead(Encoding.ASCII.GetString(reader.ReadBytes(SignatureBytes)), fields, IsEmpty: false);
        try
        {
            while (true)
            {
                switch (reader.ReadByte())
                {
                    case Field:
                        fields[Text(reader)] = Text(reader);
                        break;
                    case Function:
                        Text(reader);
                        break;
                    case ModuleData:
                        SkipModule(reader);
                        break;
                    case var other:
                        return head with { IsEmpty = other == End, ImportsSlots = other == SlotImport };
                }
            }
        }
        catch (Exception exception) when (exception is EndOfStreamException or FormatException)
        {
            return head;
        }
    }

    /// <summary>Its id, and then values with their kinds: 1 and 2 integers, 3 and 4 floats, 5 text.</summary>
    private static void SkipModule(BinaryReader reader)
    {
        Length(reader);
        while (Length(reader) is not 0 and var kind)
        {
            _ = kind switch
            {
                1 or 2 => $"{Length(reader)}",
                3 or 4 => Bytes(reader, kind == 3 ? 4 : 8),
                5 => Text(reader),
                _ => throw new FormatException(),
            };
        }
    }

    /// <summary>"" if it is long or compressed.</summary>
    private static string Text(BinaryReader reader)
    {
        switch (reader.ReadByte())
        {
            case 0xC0:
                return $"{reader.ReadSByte()}";
            case 0xC1:
                return $"{reader.ReadInt16()}";
            case 0xC2:
                return $"{reader.ReadInt32()}";
            case 0xC3:
                var (compressed, _) = (Length(reader), Length(reader));
                Bytes(reader, compressed);
                return "";
            default:
                reader.BaseStream.Position--;
                return Bytes(reader, Length(reader));
        }
    }

    private static string Bytes(BinaryReader reader, long count)
    {
        if (count < 0 || count > reader.BaseStream.Length - reader.BaseStream.Position)
            throw new EndOfStreamException();
        if (count <= LongestText)
            return Encoding.ASCII.GetString(reader.ReadBytes((int)count));
        reader.BaseStream.Position += count;
        return "";
    }

    private static long Length(BinaryReader reader) => reader.ReadByte() switch
    {
        < 0x40 and var small => small,
        < 0x80 and var high => ((high & 0x3F) << 8) | reader.ReadByte(),
        0x80 => BinaryPrimitives.ReverseEndianness(reader.ReadUInt32()),
        0x81 => BinaryPrimitives.ReverseEndianness(reader.ReadInt64()),
        _ => throw new FormatException(),
    };
}
