namespace RedisInfra.Cli.Connect;

/// <summary>Reads lines on a terminal. The history stays in memory, because it may contain passwords.</summary>
internal sealed class LineEditor
{
    private readonly List<string> _history = [];
    private int _entry;
    private int _cursor;

    public string Line { get; private set; } = "";

    /// <summary>The next line; null after Ctrl-D.</summary>
    public string? Read(string prompt)
    {
        while (true)
        {
            // A line that is too long scrolls sideways.
            var room = Math.Max((Console.WindowWidth > 0 ? Console.WindowWidth : 80) - prompt.Length - 1, 1);
            var start = Math.Max(_cursor - room, 0);
            Console.Error.Write(
                $"\r{prompt}{Line[start..Math.Min(start + room, Line.Length)]}\e[K\r{prompt}{Line[start.._cursor]}");
            var key = Console.ReadKey(intercept: true);
            var isEnd = key.KeyChar == '\x04' && Line == "";
            if (isEnd || key.Key == ConsoleKey.Enter)
            {
                Console.Error.WriteLine();
                return isEnd ? null : Take();
            }

            Press(key);
        }
    }

    /// <summary>Ends the line, and adds it to the history.</summary>
    public string Take()
    {
        var line = Line;
        if (line != "")
            _history.Add(line);
        (Line, _cursor) = Recall(_history.Count);
        return line;
    }

    public void Press(ConsoleKeyInfo key) => (Line, _cursor) = (key.Key, key.KeyChar) switch
    {
        (ConsoleKey.LeftArrow, _) => (Line, Math.Max(_cursor - 1, 0)),
        (ConsoleKey.RightArrow, _) => (Line, Math.Min(_cursor + 1, Line.Length)),
        (ConsoleKey.Home, _) or (_, '\x01') => (Line, 0),
        (ConsoleKey.End, _) or (_, '\x05') => (Line, Line.Length),
        (ConsoleKey.UpArrow, _) => Recall(Math.Max(_entry - 1, 0)),
        (ConsoleKey.DownArrow, _) => Recall(Math.Min(_entry + 1, _history.Count)),
        (ConsoleKey.Backspace, _) when _cursor > 0 => (Line.Remove(_cursor - 1, 1), _cursor - 1),
        (ConsoleKey.Delete, _) when _cursor < Line.Length => (Line.Remove(_cursor, 1), _cursor),
        (_, '\x15') => (Line[_cursor..], 0),
        (_, var letter) when !char.IsControl(letter) => (Line.Insert(_cursor, $"{letter}"), _cursor + 1),
        _ => (Line, _cursor),
    };

    private (string Line, int Cursor) Recall(int entry)
    {
        var line = _history.ElementAtOrDefault(_entry = entry) ?? "";
        return (line, line.Length);
    }
}
