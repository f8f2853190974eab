namespace RedisInfra.Model.Rollout;

/// <summary>
/// What a change does to data or pods. It travels from the provider to the command line as a message that names its
/// kind: "4,096 slots move [effect: data]". An output couldn't carry it, because Check and Diff find effects too, and
/// have no outputs. Users of plain <c>pulumi</c> also read the marker. Only this type writes and reads it.
/// </summary>
/// <param name="Text">What happens. Lines after the first are details.</param>
public sealed record Effect(EffectKind Kind, string Text)
{
    private const string MarkerStart = " [effect: ";

    /// <summary>A kind as on the command line: "data-loss".</summary>
    public static string WordOf(EffectKind kind) =>
        kind == EffectKind.DataLoss ? "data-loss" : $"{kind}".ToLowerInvariant();

    /// <summary>Reads the effect in a message, without its details; null if the message has no effect marker.</summary>
    public static Effect? In(string message)
    {
        var firstLine = message.Split('\n')[0];
        foreach (var kind in Enum.GetValues<EffectKind>())
        {
            var marker = MarkerOf(kind);
            if (firstLine.EndsWith(marker, StringComparison.Ordinal))
                return new Effect(kind, firstLine[..^marker.Length]);
        }

        // A newer provider may report a kind that this version doesn't have.
        var hasMarker = firstLine.Contains(MarkerStart, StringComparison.Ordinal) && firstLine.EndsWith(']');
        return hasMarker ? new Effect(EffectKind.Unknown, firstLine) : null;
    }

    /// <summary>The message, with the marker at the end of its first line.</summary>
    public override string ToString() => Text.Insert(Text.Split('\n')[0].Length, MarkerOf(Kind));

    private static string MarkerOf(EffectKind kind) => $"{MarkerStart}{WordOf(kind)}]";
}
