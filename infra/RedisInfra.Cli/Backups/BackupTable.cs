using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>
/// The output of <c>redisinfra backup list</c>. Each backup has one line, and the newest one comes last. The notes
/// below stay short, so that a terminal still shows the newest backups at the end of a long list.
/// </summary>
internal static class BackupTable
{
    public static void Show(IAnsiConsole console, IReadOnlyList<BackupRow> rows)
    {
        if (rows is [])
        {
            console.WriteLine("There are no backups yet.");
            return;
        }

        var origins = rows.Where(HasManifest).Select(OriginOf).Distinct().ToList();
        console.Write(CreateTable(rows, showsOrigin: origins.Count > 1));
        var origin = origins is [var only] ? $" of {only}" : "";
        console.WriteLine($"{Amounts.Count(rows.Count, "backup")}{origin}.");
        foreach (var note in NotesOn(rows))
            console.WriteLine(note);
    }

    private static bool HasManifest(BackupRow row) => row.Shards > 0;

    private static string OriginOf(BackupRow row) => $"{row.Deployment} ({row.Server})";

    private static Table CreateTable(IReadOnlyList<BackupRow> rows, bool showsOrigin)
    {
        var table = new Table().Border(TableBorder.Rounded).AddColumn(new TableColumn("backup").NoWrap());
        foreach (var number in new[] { "shards", "keys", "size" })
            table.AddColumn(new TableColumn(number).RightAligned().NoWrap());
        table.AddColumn(new TableColumn("test").NoWrap());
        if (showsOrigin)
            table.AddColumn("of");

        foreach (var row in rows)
        {
            string[] numbers = HasManifest(row)
                ? [Amounts.Count(row.Shards), Amounts.Count(row.Keys), Amounts.Bytes(row.Bytes)]
                : ["", "", ""];
            string[] origin = showsOrigin && HasManifest(row) ? [Markup.Escape(OriginOf(row))] : [];
            string[] cells = [row.Id, .. numbers, FormatTest(row), .. origin];
            table.AddRow(cells);
        }

        return table;
    }

    private static string FormatTest(BackupRow row) => row switch
    {
        { Test.HasPassed: false } => "[red]failed[/]",
        { SignatureFault: not null, NeedsOtherKey: true } => "other key",
        { SignatureFault: SignatureFault.Missing } => "[yellow]unsigned[/]",
        { Unreadable: not null } => "[yellow]unreadable[/]",
        { Test.HasPassed: true } => "[green]passed[/]",
        _ => "",
    };

    private static IEnumerable<string> NotesOn(IReadOnlyList<BackupRow> rows)
    {
        var newestFirst = rows.Reverse().ToList();
        var failed = newestFirst.Where(row => row.Test?.HasPassed == false);
        var held = newestFirst.Where(row => row.Held is not null);
        return
        [
            .. Excerpt.Lines(failed.Select(row => $"{row.Id}: {row.Test!.Summary}")),
            .. Excerpt.Lines(newestFirst.Select(ExplainUnreadable).OfType<string>()),
            .. OriginNotes.For(rows),
            .. held.Select(row => $"{row.Id} is held. {row.Held}"),
        ];
    }

    private static string? ExplainUnreadable(BackupRow row) => row switch
    {
        { Unreadable: not null, SignatureFault: null } =>
            $"{row.Id} is unreadable, so it is never deleted: {row.Unreadable}.",
        { ForeignBecause: not null } => null,
        { SignatureFault: SignatureFault.Missing } =>
            $"{row.Id} isn't signed, so it is neither used nor deleted ({SharedErrors.NotSigned.Code}).",
        { SignatureFault: SignatureFault.Wrong } =>
            $"{row.Id} isn't signed with this key, so it is neither used nor deleted ({SharedErrors.WrongKey.Code}).",
        _ => null,
    };
}
