using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>Checks an append-only file: its manifest, and the parts that the manifest names.</summary>
public static class AofFormat
{
    /// <summary>Reads all parts, in the order in which a server loads them.</summary>
    /// <param name="manifest">The text of the manifest.</param>
    /// <param name="open">Opens a part by its name; null if it doesn't exist.</param>
    /// <param name="loadsTruncated">Whether the server itself cuts off an incomplete last command.</param>
    public static FileIntegrity Check(string manifest, Func<string, Stream?> open, bool loadsTruncated)
    {
        if (PartsIn(manifest) is not { } parts)
            return new FileIntegrity("the manifest of the append-only file can't be read");

        foreach (var name in parts)
        {
            using var file = open(name);
            if (file is null)
                return new FileIntegrity($"{name} is missing");
            var isRdbFile = name.EndsWith(".rdb", StringComparison.Ordinal);
            if (SnapshotFormat.IsSnapshot(file) || isRdbFile)
            {
                // A file from before Redis 7 may have commands after its snapshot, so its checksum can't be found.
                if (isRdbFile && !SnapshotFormat.IsIntact(file))
                    return new FileIntegrity($"{name} can't be read");
                continue;
            }

            var (length, isTruncated) = ReadCommands(file);
            var isLast = name == parts[^1];
            var mayBeTruncated = isLast && loadsTruncated;
            if (length == file.Length || (isTruncated && mayBeTruncated))
                continue;

            var endsInZeros = !isTruncated && SkipZeros(file, file.Position - 1) == file.Length;
            var endOfGap = endsInZeros && mayBeTruncated ? file.Length : FindEndOfGap(file, length);
            return new FileIntegrity(
                $"{file.Length - length} of {file.Length} bytes of {name} can't be read",
                isLast ? (name, length) : null)
            {
                BytesToCut = isLast ? file.Length - length : 0,
                Gap = endOfGap is { } end ? (name, length, end) : null,
            };
        }

        return FileIntegrity.Intact;
    }

    /// <summary>The names of the parts that a server loads, in that order; null if the manifest is damaged.</summary>
    public static List<string>? PartsIn(string manifest)
    {
        var lines = manifest.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#')
            .Select(line => line.Split(' ')).ToList();
        if (lines.Count == 0 || !lines.All(words => words is ["file", _, "seq", _, "type", "b" or "i" or "h", ..]))
            return null;

        // The type "h" is history, which isn't loaded.
        return [.. lines.Where(words => words[5] != "h").Select(words => words[1])];
    }

    /// <summary>Adds an incremental part to an intact manifest, as a server does when it begins a rewrite.</summary>
    /// <returns>The new manifest, and the name of the part.</returns>
    public static (string Manifest, string Part) AddPart(string manifest)
    {
        var numbers = manifest.Split('\n').Select(line => line.Split(' '))
            .Where(words => words is ["file", _, "seq", _, "type", "i", ..])
            .Select(words => long.Parse(words[3], CultureInfo.InvariantCulture));
        var next = numbers.DefaultIfEmpty().Max() + 1;
        var part = $"appendonly.aof.{next}.incr.aof";
        return ($"{manifest}file {part} seq {next} type i\n", part);
    }

    /// <summary>The end of the zeros at this position; null unless a whole command follows them.</summary>
    private static long? FindEndOfGap(Stream file, long start)
    {
        var end = SkipZeros(file, start);
        return end > start && ReadCommands(file).Length > end ? end : null;
    }

    /// <returns>The new position: the first from <paramref name="start"/> on that has no zero.</returns>
    private static long SkipZeros(Stream file, long start)
    {
        file.Position = start;
        var end = start;
        while (file.ReadByte() == 0)
            end++;
        return file.Position = end;
    }

    /// <summary>Reads from the current position.</summary>
    /// <param name="visit">Gets each short command, and the position at which it or its transaction begins.</param>
    /// <returns>
    /// The length up to the last whole command or transaction, and whether reading stopped at the end of the file, and
    /// not at invalid bytes.
    /// </returns>
    internal static (long Length, bool IsTruncated) ReadCommands(Stream file, Action<string, long>? visit = null)
    {
        var length = file.Position;
        var isInTransaction = false;
        try
        {
            for (var first = file.ReadByte(); first >= 0; first = file.ReadByte())
            {
                if (first == '#')
                {
                    SkipLine(file);
                }
                else
                {
                    var command = ReadShortCommand(file, first) ?? "";
                    visit?.Invoke(command, length);
                    isInTransaction = Is(command, "multi") || (isInTransaction && !Is(command, "exec"));
                }

                if (!isInTransaction)
                    length = file.Position;
            }

            return (length, true);
        }
        catch (Exception exception) when (exception is EndOfStreamException or FormatException)
        {
            return (length, exception is EndOfStreamException);
        }

        static bool Is(string command, string name) => command.Equals(name, StringComparison.OrdinalIgnoreCase);
    }

    /// <returns>
    /// The words with a space between them, if the command is no longer than "FLUSHALL ASYNC"; otherwise null.
    /// </returns>
    private static string? ReadShortCommand(Stream file, int first)
    {
        const int MaxWords = 2;
        const int MaxWordBytes = 8;
        Span<byte> text = stackalloc byte[MaxWords * (MaxWordBytes + 1)];
        var length = 0;
        var words = ReadNumber(file, first, '*');
        if (words == 0)
            throw new FormatException();

        var isShort = words <= MaxWords;
        for (var word = 0; word < words; word++)
        {
            var bytes = ReadNumber(file, Next(file), '$');
            isShort &= bytes <= MaxWordBytes;
            if (isShort)
            {
                file.ReadExactly(text.Slice(length, (int)bytes));
                length += (int)bytes;
                text[length++] = (byte)' ';
            }
            else
            {
                file.Position += bytes;
            }

            if (Next(file) != '\r' || Next(file) != '\n')
                throw new FormatException();
        }

        return isShort ? Encoding.ASCII.GetString(text[..(length - 1)]) : null;
    }

    /// <summary>Reads a line such as "*3" or "$12", whose first byte was already read.</summary>
    private static long ReadNumber(Stream file, int first, char expected)
    {
        const int MaxDigits = 12;
        if (first != expected)
            throw new FormatException();

        var number = 0L;
        var digits = 0;
        var next = Next(file);
        while (char.IsAsciiDigit((char)next) && digits < MaxDigits)
        {
            number = (number * 10) + next - '0';
            digits++;
            next = Next(file);
        }

        if (digits == 0 || next != '\r')
            throw new FormatException();
        if (Next(file) != '\n')
            throw new FormatException();
        return number;
    }

    private static void SkipLine(Stream file)
    {
        var next = Next(file);
        while (next != '\n')
            next = Next(file);
    }

    private static int Next(Stream file)
    {
        var next = file.ReadByte();
        if (next < 0)
            throw new EndOfStreamException();
        return next;
    }
}
