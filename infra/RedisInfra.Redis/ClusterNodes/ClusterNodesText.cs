using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Redis.ClusterNodes;

/// <summary>
/// Reads the text of <c>CLUSTER NODES</c> (https://redis.io/commands/cluster-nodes), of Redis 4 to 8 and Valkey, and
/// writes its lines for nodes.conf, which has the same format.
/// </summary>
public static class ClusterNodesText
{
    private const int FixedFieldCount = 8;

    private static readonly (NodeFlags Flag, string Text)[] s_flags =
    [
        (NodeFlags.Myself, "myself"),
        (NodeFlags.Master, "master"),
        (NodeFlags.Replica, "slave"),
        (NodeFlags.Replica, "replica"),
        (NodeFlags.PossiblyFailed, "fail?"),
        (NodeFlags.Failed, "fail"),
        (NodeFlags.Handshake, "handshake"),
        (NodeFlags.NoAddress, "noaddr"),
        (NodeFlags.NoFailover, "nofailover"),
    ];

    /// <summary>Reads all lines.</summary>
    /// <exception cref="FormatException">A line isn't as documented; the message names the line and the
    /// error.</exception>
    public static ImmutableArray<NodeRecord> Parse(string text) =>
        [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(ParseLine)];

    /// <summary>
    /// Reads nodes.conf. It skips lines that are too short to describe a node: the line "vars", and what a crash has
    /// left of a line.
    /// </summary>
    /// <exception cref="FormatException">Another line isn't as documented.</exception>
    public static ImmutableArray<NodeRecord> ParseConfig(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.TrimEntries);
        return [.. lines.Where(DescribesNode).Select(ParseLine)];

        static bool DescribesNode(string line) =>
            !line.StartsWith("vars ", StringComparison.Ordinal) && line.AsSpan().Count(' ') + 1 >= FixedFieldCount;
    }

    /// <summary>The line of a node for nodes.conf: without open slots, and without the state of its link.</summary>
    public static string FormatConfigLine(NodeRecord node)
    {
        var hasNameField = node.Hostname is not null || node.AuxiliaryFields != "";
        var nameField = hasNameField ? $",{node.Hostname}{node.AuxiliaryFields}" : "";
        var address = $"{node.Ip}:{node.Port}@{node.BusPort}{nameField}";
        var master = node.Master?.Value ?? "-";
        var slots = string.Concat(node.Slots.Ranges.Select(range => $" {range}"));
        return $"{node.Id} {address} {FormatFlags(node.Flags)} {master} 0 0 {node.ConfigEpoch} connected{slots}";
    }

    /// <summary>Reads only lines that contain a word, until one matches; null if none does.</summary>
    /// <exception cref="FormatException">Such a line isn't as documented.</exception>
    public static NodeRecord? Find(string text, string word, Predicate<NodeRecord> matches)
    {
        var rest = text.AsSpan();
        while (true)
        {
            var position = rest.IndexOf(word);
            if (position < 0)
                return null;

            var start = rest[..position].LastIndexOf('\n') + 1;
            var end = position + UpTo(rest[position..], '\n').Length;
            var record = ParseLine(rest[start..end].Trim().ToString());
            if (matches(record))
                return record;
            rest = rest[end..];
        }
    }

    /// <summary>Reads one line.</summary>
    /// <exception cref="FormatException">The line isn't as documented.</exception>
    public static NodeRecord ParseLine(string line)
    {
        var fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (fields.Length < FixedFieldCount)
            throw Malformed(line, $"{fields.Length} fields instead of at least 8");
        if (!NodeId.TryParse(fields[0], out var id))
            throw Malformed(line, "no node id");
        var address = ParseAddress(line, fields[1]);
        NodeId? master = null;
        if (fields[3] != "-")
        {
            if (!NodeId.TryParse(fields[3], out var masterId))
                throw Malformed(line, "no master id");
            master = masterId;
        }


        if (!long.TryParse(fields[6], NumberStyles.None, CultureInfo.InvariantCulture, out var epoch))
            throw Malformed(line, "no config epoch");
        var ranges = new List<SlotRange>();
        var open = ImmutableArray.CreateBuilder<OpenSlot>();
        foreach (var field in fields.AsSpan(FixedFieldCount))
        {
            if (field[0] == '[')
                open.Add(ParseOpenSlot(line, field));
            else if (SlotRange.TryParse(field, out var range))
                ranges.Add(range);
            else
                throw Malformed(line, $"{field} is no slot range");
        }
        var slots = ranges.Count == 0 ? SlotSet.Empty : SlotSet.FromRanges(ranges);
        var hasPing = long.TryParse(fields[4], NumberStyles.None, CultureInfo.InvariantCulture, out var pingMs);
        var hasPong = long.TryParse(fields[5], NumberStyles.None, CultureInfo.InvariantCulture, out var pongMs);
        return new NodeRecord(id, address.Ip, address.Port, address.BusPort, address.Hostname, ParseFlags(fields[2]),
            master, epoch, fields[7] == "connected", slots, open.ToImmutable())
        {
            AuxiliaryFields = address.AuxiliaryFields,
            PingSentMs = hasPing ? pingMs : 0,
            PongReceivedMs = hasPong ? pongMs : 0,
        };
    }

    /// <summary>
    /// Later versions may add flags. New flags don't change what the known flags mean, so they are ignored.
    /// </summary>
    private static NodeFlags ParseFlags(ReadOnlySpan<char> text)
    {
        var flags = NodeFlags.None;
        foreach (var word in text.Split(','))
        {
            foreach (var known in s_flags)
            {
                if (text[word].SequenceEqual(known.Text))
                    flags |= known.Flag;
            }
        }
        return flags;
    }

    private static string FormatFlags(NodeFlags flags)
    {
        var present = s_flags.Where(known => flags.HasFlag(known.Flag)).DistinctBy(known => known.Flag);
        return flags == NodeFlags.None ? "noflags" : string.Join(',', present.Select(known => known.Text));
    }

    /// <summary>ip:port@busport[,hostname[,key=value…]]; the ip may be empty or an IPv6 address.</summary>
    private static (string Ip, int Port, int BusPort, string? Hostname, string AuxiliaryFields) ParseAddress(
        string line, string field)
    {
        var address = UpTo(field, ',');
        var endpoint = UpTo(address, '@');
        var colon = endpoint.LastIndexOf(':');
        if (colon < 0 || !int.TryParse(endpoint[(colon + 1)..], CultureInfo.InvariantCulture, out var port))
            throw Malformed(line, $"{field} is no address");
        var busPort = port + 10000;
        var hasBusPort = endpoint.Length < address.Length;
        if (hasBusPort && !int.TryParse(address[(endpoint.Length + 1)..], CultureInfo.InvariantCulture, out busPort))
            throw Malformed(line, $"{field} has no bus port");

        var ip = endpoint[..colon].ToString();
        var rest = field.AsSpan(address.Length);
        if (rest.IsEmpty)
            return (ip, port, busPort, null, "");
        var name = UpTo(rest[1..], ',');
        if (name.Contains('='))
            return (ip, port, busPort, null, rest.ToString());
        return (ip, port, busPort, name.IsEmpty ? null : name.ToString(), rest[(name.Length + 1)..].ToString());
    }

    private static ReadOnlySpan<char> UpTo(ReadOnlySpan<char> text, char separator)
    {
        var index = text.IndexOf(separator);
        return index < 0 ? text : text[..index];
    }

    private static OpenSlot ParseOpenSlot(string line, string field)
    {
        var inner = field.Trim('[', ']');
        var arrow = inner.IndexOf("->-", StringComparison.Ordinal);
        var direction = OpenSlotDirection.Migrating;
        if (arrow < 0)
        {
            arrow = inner.IndexOf("-<-", StringComparison.Ordinal);
            direction = OpenSlotDirection.Importing;
        }
        if (arrow < 0 || !SlotRange.TryParse(inner[..arrow], out var slot)
            || !NodeId.TryParse(inner.AsSpan(arrow + 3), out var peer))
        {
            throw Malformed(line, $"{field} is no open slot");
        }

        return new OpenSlot(slot.First, direction, peer);
    }

    private static FormatException Malformed(string line, string reason) =>
        new($"CLUSTER NODES: {reason}, in \"{(line.Length > 200 ? line[..200] + "…" : line)}\"");
}
