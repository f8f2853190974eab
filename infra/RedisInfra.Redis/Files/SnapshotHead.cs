using System.Buffers.Binary;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>What a snapshot (RDB) has before its first key.</summary>
/// <param name="Signature">Its first bytes, such as "REDIS0012".</param>
/// <param name="Fields">Such as repl-id and repl-offset.</param>
/// <param name="IsEmpty">Whether the snapshot has no keys.</param>
public sealed record SnapshotHead(string Signature, IReadOnlyDictionary<string, string> Fields, bool IsEmpty)
{
    private const int SignatureBytes = 9;
    private const int MaxStringBytes = 64;

    // The opcodes of rdb.h.
    private const byte SlotImport = 0xF3;
    private const byte Function = 0xF5;
    private const byte ModuleData = 0xF7;
    private const byte Field = 0xFA;
    private const byte End = 0xFF;

    /// <summary>Whether Valkey was importing slots. Outside of a cluster, it crashes when it loads the file.</summary>
    public bool ImportsSlots { get; init; }

    /// <summary>The replication id to which the snapshot's offset belongs; null if the snapshot has none.</summary>
    public string? ReplicationId => Fields.GetValueOrDefault("repl-id");

    /// <summary>Its replication offset; null if it has none.</summary>
    public long? Offset => long.TryParse(Fields.GetValueOrDefault("repl-offset"), out var offset) ? offset : null;

    /// <summary>Reads as much of the head as possible. The server finds out whether the file is damaged.</summary>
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
                        var name = ReadString(reader);
                        fields[name] = ReadString(reader);
                        break;
                    case Function:
                        ReadString(reader);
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

    /// <summary>
    /// Skips the id of a module, and its values. Each value is preceded by its kind, and the kind 0 ends the values.
    /// </summary>
    private static void SkipModule(BinaryReader reader)
    {
        ReadLength(reader);
        while (true)
        {
            switch (ReadLength(reader))
            {
                case 0:
                    return;
                case 1 or 2: // A signed or an unsigned integer.
                    ReadLength(reader);
                    break;
                case 3:
                    ReadAscii(reader, sizeof(float));
                    break;
                case 4:
                    ReadAscii(reader, sizeof(double));
                    break;
                case 5:
                    ReadString(reader);
                    break;
                default:
                    throw new FormatException();
            }
        }
    }

    /// <summary>Reads a string, which may be stored as a number. Returns "" if it is long or compressed.</summary>
    private static string ReadString(BinaryReader reader)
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
                var compressed = ReadLength(reader);
                ReadLength(reader); // The length before the compression.
                ReadAscii(reader, compressed);
                return "";
            default:
                reader.BaseStream.Position--;
                return ReadAscii(reader, ReadLength(reader));
        }
    }

    private static string ReadAscii(BinaryReader reader, long count)
    {
        if (count < 0 || count > reader.BaseStream.Length - reader.BaseStream.Position)
            throw new EndOfStreamException();
        if (count <= MaxStringBytes)
            return Encoding.ASCII.GetString(reader.ReadBytes((int)count));
        reader.BaseStream.Position += count;
        return "";
    }

    /// <summary>The first two bits of a length say whether it has 6 bits, 14 bits, or more.</summary>
    private static long ReadLength(BinaryReader reader)
    {
        var first = reader.ReadByte();
        return first switch
        {
            < 0x40 => first,
            < 0x80 => ((first & 0x3F) << 8) | reader.ReadByte(),
            0x80 => BinaryPrimitives.ReverseEndianness(reader.ReadUInt32()),
            0x81 => BinaryPrimitives.ReverseEndianness(reader.ReadInt64()),
            _ => throw new FormatException(),
        };
    }
}
