using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>Checks an append-only file: its manifest, and the parts that this names.</summary>
public static class AofFormat
{
    /// <summary>Reads all parts, in the order in which a server loads them.</summary>
    /// <param name="manifest">The text of the manifest.</param>
    /// <param name="open">Opens a part by its name; null if it doesn't exist.</param>
    /// <param name="loadsTruncated">Whether the server itself cuts off an incomplete last command.</param>
    public static FileCheck Check(string manifest, Func<string, Stream?> open, bool loadsTruncated)
    {
        var lines = manifest.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#')
            .Select(line => line.Split(' ')).ToList();
        if (lines.Count == 0 || !lines.All(words => words is ["file", _, "seq", _, "type", "b" or "i" or "h", ..]))
            return new FileCheck("the manifest of the append-only file can't be read");

        // The type "h" is history, which isn't loaded.
        var parts = lines.Where(words => words[5] != "h").Select(words => words[1]).ToList();
        foreach (var name in parts)
        {
            using var file = open(name);
            if (file is null)
                return new FileCheck($"{name} is missing");
            if (SnapshotFormat.IsSnapshot(file) || name.EndsWith(".rdb", StringComparison.Ordinal))
            {
                // A file from before Redis 7 may have commands after its snapshot, so its checksum can't be found.
                if (name.EndsWith(".rdb", StringComparison.Ordinal) && !SnapshotFormat.IsIntact(file))
                    return new FileCheck($"{name} can't be read");
                continue;
            }

            var (length, isTruncated) = ReadCommands(file);
            var isLast = name == parts[^1];
            if (length < file.Length && !(isLast && isTruncated && loadsTruncated))
            {
                return new FileCheck(
                    $"{file.Length - length} of {file.Length} bytes of {name} can't be read",
                    isLast ? (name, length) : null);
            }
        }

        return FileCheck.Intact;
    }

    /// <returns>The length up to the last whole command or transaction, and whether the file just ends.</returns>
    private static (long Length, bool IsTruncated) ReadCommands(Stream file)
    {
        var (length, isInTransaction) = (0L, false);
        try
        {
            while (file.ReadByte() is >= 0 and var first)
            {
                if (first == '#')
                    SkipLine(file);
                else
                    isInTransaction = ReadCommand(file, first) ?? isInTransaction;
                if (!isInTransaction)
                    length = file.Position;
            }

            return (length, true);
        }
        catch (Exception exception) when (exception is EndOfStreamException or FormatException)
        {
            return (length, exception is EndOfStreamException);
        }
    }

    /// <returns>True for MULTI, false for EXEC, and null for others.</returns>
    private static bool? ReadCommand(Stream file, int first)
    {
        Span<byte> name = stackalloc byte[5];
        var (words, nameLength) = (ReadNumber(file, first, '*'), 0);
        if (words == 0)
            throw new FormatException();
        for (var word = 0; word < words; word++)
        {
            var bytes = ReadNumber(file, Next(file), '$');
            if (words == 1 && bytes <= name.Length)
                file.ReadExactly(name[..(nameLength = (int)bytes)]);
            else
                file.Position += bytes;
            if (Next(file) != '\r' || Next(file) != '\n')
                throw new FormatException();
        }

        return Ascii.EqualsIgnoreCase(name[..nameLength], "multi"u8) ? true
            : Ascii.EqualsIgnoreCase(name[..nameLength], "exec"u8) ? false : null;
    }

    private static long ReadNumber(Stream file, int first, char expected)
    {
        const int MostDigits = 12;
        if (first != expected)
            throw new FormatException();
        var (number, digits, next) = (0L, 0, Next(file));
        for (; next is >= '0' and <= '9' && digits < MostDigits; (digits, next) = (digits + 1, Next(file)))
            number = (number * 10) + next - '0';
        return digits > 0 && next == '\r' && Next(file) == '\n' ? number : throw new FormatException();
    }

    private static void SkipLine(Stream file)
    {
        for (var next = Next(file); next != '\n';)
            next = Next(file);
    }

    private static int Next(Stream file) =>
        file.ReadByte() is >= 0 and var next ? next : throw new EndOfStreamException();
}
