namespace RedisInfra.Redis.ClusterNodes;

/// <summary>The id of a cluster node: 40 hexadecimal digits, stored in nodes.conf and kept for life.</summary>
public readonly record struct NodeId : IComparable<NodeId>
{
    /// <summary>Length of the text.</summary>
    public const int Length = 40;

    private readonly string? _value;

    private NodeId(string value) => _value = value;

    /// <summary>The 40 digits.</summary>
    public string Value => _value ?? "";

    /// <summary>The first 8 digits, which are enough for messages.</summary>
    public string Short => Value.Length > 8 ? Value[..8] : Value;

    /// <summary>Reads 40 hexadecimal digits.</summary>
    public static bool TryParse(ReadOnlySpan<char> text, out NodeId id)
    {
        id = default;
        if (text.Length != Length)
            return false;
        foreach (var c in text)
        {
            if (!char.IsAsciiHexDigitLower(c))
                return false;
        }
        id = new NodeId(text.ToString());
        return true;
    }

    /// <summary>Reads 40 hexadecimal digits.</summary>
    /// <exception cref="FormatException">The text isn't a node id.</exception>
    public static NodeId Parse(string text)
    {
        if (!TryParse(text, out var id))
            throw new FormatException($"\"{text}\" is not a node id of 40 hexadecimal digits");
        return id;
    }

    /// <inheritdoc/>
    public int CompareTo(NodeId other) => string.CompareOrdinal(Value, other.Value);

    /// <summary>The 40 digits.</summary>
    public override string ToString() => Value;
}
