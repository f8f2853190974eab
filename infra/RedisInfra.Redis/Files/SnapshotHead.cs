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

    /// <summary>Whether Valkey was importing slots. Outside of a cluster, it crashes when it loads the file.</summary>
    public bool ImportsSlots { get; init; }

    /// <summary>The replication id to which the snapshot's offset belongs; null if the snapshot has none.</summary>
    public string? ReplicationId => Fields.GetValueOrDefault("repl-id");

    /// <summary>Its replication offset; null if it has none.</summary>
    public long? Offset => long.TryParse(Fields.GetValueOrDefault("repl-offset"), out var offset) ? offset : null;

    /// <summary>Reads as much of the head as possible. The server finds out whether the file is damaged.</summary>
    public static SnapshotHead Read(Stream file)
    {
        var signature = new byte[SignatureBytes];
        file.Position = 0;
        var read = file.ReadAtLeast(signature, SignatureBytes, throwOnEndOfStream: false);
        var fields = new Dictionary<string, string>();
        var head = new SnapshotHead(Encoding.ASCII.GetString(signature, 0, read), fields, IsEmpty: false);
        var cursor = new SnapshotCursor(file);
        try
        {
            cursor.Skip(SignatureBytes);
            while (true)
            {
                switch ((SnapshotOpcode)cursor.ReadByte())
                {
                    case SnapshotOpcode.Field:
                        var name = ReadText();
                        fields[name] = ReadText();
                        break;
                    case SnapshotOpcode.Function:
                        cursor.SkipString();
                        break;
                    case SnapshotOpcode.ModuleData:
                        cursor.ReadLength(); // The module's id.
                        cursor.SkipModuleValues();
                        break;
                    case var other:
                        return head with
                        {
                            IsEmpty = other == SnapshotOpcode.End,
                            ImportsSlots = other == SnapshotOpcode.SlotImport,
                        };
                }
            }
        }
        catch (Exception exception) when (exception is EndOfStreamException or FormatException)
        {
            return head;
        }

        string ReadText() => Encoding.ASCII.GetString(cursor.ReadString(MaxStringBytes, skipsCompressed: true) ?? []);
    }
}
