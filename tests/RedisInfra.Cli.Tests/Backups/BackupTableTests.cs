using RedisInfra.Cli.Backups;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using Spectre.Console;

namespace RedisInfra.Cli.Tests.Backups;

public sealed class BackupTableTests
{
    [Fact]
    public void Show_ThousandBackupsOfWhichHalfAreUnreadable_GivesEachOneLine_AndFewNotes()
    {
        var rows = Enumerable.Range(0, 1000).Select(CreateRow).ToList();
        using var output = new StringWriter();
        var console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(output), Ansi = AnsiSupport.No });
        console.Profile.Width = 80;

        BackupTable.Show(console, rows);

        var lines = output.ToString().Split('\n');
        Assert.InRange(lines.Length, 1000, 1030);
        Assert.Matches($"{rows[0].Id} .* unreadable", lines[3]);
        Assert.Matches($"{rows[^1].Id} .* 108 .* 1,234,567,890 ", lines[1002]);
        Assert.Contains("1,000 backups of shop/orders (redis 8.2.1).", lines);
        Assert.Contains("and 490 more", lines);
    }

    private static BackupRow CreateRow(int hour)
    {
        var time = DateTimeOffset.UnixEpoch.AddHours(hour);
        var id = StoredBackup.NewId(time, Guid.Empty);
        return hour < 500
            ? new(id, time, "", "", 0, 0, 0, false) { Unreadable = "manifest.json couldn't be read: archived" }
            : new(id, time, "shop/orders", "redis 8.2.1", 108, 1_234_567_890, 500L << 30, false);
    }
}
