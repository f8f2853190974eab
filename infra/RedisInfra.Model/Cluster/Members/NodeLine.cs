using System.Globalization;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>A line of CLUSTER NODES or nodes.conf. Whatever a version adds to it is kept.</summary>
/// <param name="Id">The id of the node.</param>
/// <param name="Address">"ip:port@busport,name".</param>
/// <param name="Flags">Separated by commas.</param>
/// <param name="MasterId">The id of its master; null for a master.</param>
/// <param name="Epoch">Of two claims to a slot, the one with the higher epoch wins.</param>
/// <param name="Slots">Its slots as Redis prints them; "" if it has none.</param>
public sealed record NodeLine(string Id, string Address, string Flags, string? MasterId, long Epoch, string Slots)
{
    /// <summary>When it last answered, in milliseconds since 1970.</summary>
    public long Pong { get; init; }

    /// <summary>Whether there is a link to it, or an attempt.</summary>
    public bool IsConnected { get; init; } = true;

    /// <summary>The slots that are being moved from or to it, as Redis prints them.</summary>
    public string OpenSlots { get; init; } = "";

    /// <summary>Whether there are any. Its replicas don't know that.</summary>
    public bool HasOpenSlots => OpenSlots != "";

    /// <summary>Those that are being moved from it, each with the id of its destination.</summary>
    public IEnumerable<(int Slot, string To)> Migrating =>
        from open in OpenSlots.Split(' ')
        let parts = open.Trim('[', ']').Split("->-")
        where parts.Length == 2
        select ((int)Number(parts[0]), parts[1]);

    /// <summary>Whether this is the node that has written the line.</summary>
    public bool IsSelf => Has("myself");

    /// <summary>Whether it is a master with slots.</summary>
    public bool HasSlots => Slots != "";

    /// <summary>Its IP; "" if that isn't known.</summary>
    public string Ip => Endpoint[..Math.Max(0, Endpoint.LastIndexOf(':'))];

    /// <summary>Its port for clients.</summary>
    public string Port => Endpoint[(Endpoint.LastIndexOf(':') + 1)..];

    /// <summary>Its port of the cluster bus.</summary>
    public string BusPort => Address.Split(',')[0].Split('@')[^1];

    /// <summary>The name that it reports to clients; "" if it has none.</summary>
    public string Name => Address.Split(',') is [_, var name, ..] ? name : "";

    private string Endpoint => Address.Split('@')[0];

    /// <summary>Null for other lines.</summary>
    public static NodeLine? Parse(string line) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        is [var id, var address, var flags, var master, _, var pong, var epoch, var link, .. var slots]
        ? new(
            id, address, flags, master == "-" ? null : master, Number(epoch),
            string.Join(' ', slots.Where(slot => slot[0] != '[')))
        {
            Pong = Number(pong),
            IsConnected = link == "connected",
            OpenSlots = string.Join(' ', slots.Where(slot => slot[0] == '[')),
        }
        : null;

    /// <summary>Whether it has a flag with this text. "fail" includes "fail?".</summary>
    public bool Has(string flag) => Flags.Contains(flag, StringComparison.Ordinal);

    /// <summary>The same node with another port for clients.</summary>
    public NodeLine At(string port) => this with { Address = $"{Ip}:{port}{Address[Endpoint.Length..]}" };

    /// <summary>The line for nodes.conf, without open slots.</summary>
    public override string ToString() =>
        $"{Id} {Address} {Flags} {MasterId ?? "-"} 0 0 {Epoch} connected {Slots}".TrimEnd();

    private static long Number(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
