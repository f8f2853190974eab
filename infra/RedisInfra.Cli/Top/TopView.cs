using System.Globalization;
using System.Text.Json;
using RedisInfra.Cli.Options;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Top;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;
using Spectre.Console.Rendering;
using static RedisInfra.Cli.Status.StatusCell;

namespace RedisInfra.Cli.Top;

/// <summary>The result of <c>top</c> as tables for people, or as one JSON document.</summary>
/// <param name="limit">The rows of each table. JSON has all shards nevertheless.</param>
internal sealed class TopView(int limit)
{
    public IRenderable Render(IEnumerable<DeploymentUsage> deployments) =>
        new Paragraphs(deployments.SelectMany(RenderDeployment));

    public string ToJson(IEnumerable<DeploymentUsage> deployments)
    {
        var documents = deployments.Select(usage => new
        {
            usage.Name,
            Complete = !usage.HasFailure && usage.Shards.All(shard => shard.Scan is { IsComplete: true }),
            Shards = ShardRows(usage).Select(ToDocument),
            LargestKeys = KeyRows(usage).Select(ToDocument),
            LargestHashTags = TagRows(usage).Select(ToDocument),
            HotKeys = HotKeyRows(usage).Select(ToDocument),
            Notes = NotesOn(usage),
        });
        return JsonSerializer.Serialize(new { Deployments = documents }, JsonText.Options);

        static object ToDocument(StatusCell[] row) => row.ToDictionary(cell => cell.Key, cell => cell.Value);
    }

    private IEnumerable<IRenderable> RenderDeployment(DeploymentUsage usage)
    {
        var shards = usage.Shards.Count > limit ? $"the {limit} busiest of {usage.Shards.Count}" : "busiest";
        (string Title, IEnumerable<StatusCell[]> Rows)[] tables =
        [
            ($"{shards} shards", ShardRows(usage).Take(limit)),
            ("largest keys", Numbered(KeyRows(usage))),
            ("largest hash tags", Numbered(TagRows(usage))),
            ("hot keys", Numbered(HotKeyRows(usage))),
        ];
        foreach (var (title, rows) in tables.Where(table => table.Rows.Any()))
            yield return ToTable(Markup.Escape($"{usage.Name}: {title}"), [.. rows]);
        yield return Paragraphs.Of(NotesOn(usage));
    }

    /// <summary>Long names continue in a second table, where the number identifies the row.</summary>
    private static IEnumerable<StatusCell[]> Numbered(IEnumerable<StatusCell[]> rows) =>
        rows.Select((row, index) => row.Prepend(Number("#", index + 1)).ToArray());

    private static IEnumerable<StatusCell[]> ShardRows(DeploymentUsage usage) =>
        usage.Shards.OrderByDescending(shard => shard.Load?.CpuPercent).Select(ShardRow);

    private static StatusCell[] ShardRow(ShardUsage shard) =>
    [
        Word("shard", shard.Shard), Word("master", shard.Pod), Percent("cpu", shard.Load?.CpuPercent),
        Number("ops/s", shard.Load?.CommandsPerSecond) with { Key = "commandsPerSecond" },
        Bytes("network/s", shard.Load?.NetworkBytesPerSecond) with { Key = "networkBytesPerSecond" },
        Bytes("memory", shard.Load?.MemoryBytes), Number("keys", shard.Load?.Keys),
        Number("scanned", shard.Scan?.MeasuredKeys) with { Key = "scannedKeys" },
    ];

    private IEnumerable<StatusCell[]> KeyRows(DeploymentUsage usage)
    {
        foreach (var (pod, key) in Rank(usage, shard => shard.Scan?.Keys, key => key.Bytes))
        {
            yield return
            [
                Bytes("size", key.Bytes), Word("type", key.Type), pod, Number("db", key.Database),
                Name("key", key.Name),
            ];
        }
    }

    private IEnumerable<StatusCell[]> TagRows(DeploymentUsage usage)
    {
        foreach (var (pod, tag) in Rank(usage, shard => shard.Scan?.Tags, tag => tag.Bytes))
            yield return [Bytes("size", tag.Bytes), Number("keys", tag.Keys), pod, Name("tag", tag.Name)];
    }

    private IEnumerable<StatusCell[]> HotKeyRows(DeploymentUsage usage)
    {
        foreach (var (pod, key) in Rank(usage, shard => shard.HotKeys, key => key.CpuMicroseconds))
        {
            var time = string.Create(CultureInfo.InvariantCulture, $"{key.CpuMicroseconds / 1000.0:0.0} ms");
            var cpu = Number("cpu time", key.CpuMicroseconds) with { Key = "cpuMicroseconds", Text = time };
            yield return [cpu, Bytes("network", key.NetworkBytes), pod, Name("key", key.Name)];
        }
    }

    /// <summary>The first entries of all shards together, each with the pod of its master.</summary>
    private IEnumerable<(StatusCell Pod, T Entry)> Rank<T>(
        DeploymentUsage usage, Func<ShardUsage, IEnumerable<T>?> entriesOf, Func<T, long> amountOf) => usage.Shards
        .SelectMany(shard => entriesOf(shard) ?? [], (shard, entry) => (Pod: Word("master", shard.Pod), Entry: entry))
        .OrderByDescending(ranked => amountOf(ranked.Entry))
        .Take(limit);

    /// <summary>Any client can choose a key's name, so it is escaped and shortened. JSON also has all bytes.</summary>
    private static StatusCell Name(string column, ReadOnlyMemory<byte> name)
    {
        var text = KeyText.Escape(name.Span);
        var quoted = $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
        return new(column, new { Text = text, Base64 = Convert.ToBase64String(name.Span) }, quoted);
    }

    /// <summary>Everything that the tables don't cover.</summary>
    private static IEnumerable<string> NotesOn(DeploymentUsage usage)
    {
        if (usage.Failure is not null)
            yield return $"{usage.Name} couldn't be read.\n{usage.Failure}";
        var failures = ByReason(shard => shard.Failure)
            .Select(same => $"The results lack {Amounts.List(same)}: {same.Key}.");
        foreach (var line in Excerpt.Lines(failures))
            yield return line;

        if (usage.Shards.Where(shard => shard.Scan is { IsComplete: false }).ToList() is [_, ..] partial)
        {
            yield return $"The scan saw only a part of {Amounts.List(partial.Select(shard => shard.Shard))}, so larger "
                + "keys may exist, and hash tags may be larger. Increase --scan-time to see all keys.";
        }

        if (usage.Shards.Any(shard => shard.Scan is { HasDroppedTags: true }))
        {
            yield return $"A shard has more than {Amounts.Count(KeyRanking.MaxTags)} hash tags, so a hash tag with "
                + "many small keys may be missing, or larger than shown.";
        }

        foreach (var same in ByReason(shard => shard.WhyNoHotKeys))
            yield return $"Hot keys weren't measured on {Amounts.List(same)}: {same.Key}.";
        if (usage.Shards.Count > 0 && usage.Shards.All(shard => shard.HotKeys is []))
            yield return "There are no hot keys, because no key was used during the measurement.";

        ILookup<string, string> ByReason(Func<ShardUsage, string?> reasonOf) => usage.Shards
            .Where(shard => reasonOf(shard) is not null)
            .ToLookup(shard => reasonOf(shard)!.TrimEnd('.'), shard => shard.Shard);
    }
}
