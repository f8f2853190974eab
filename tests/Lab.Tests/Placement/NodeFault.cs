namespace Lab.Tests.Placement;

internal enum NodeFaultKind
{
    Drain,
    Off,
    Cut,
}

/// <summary>What happens to which node.</summary>
internal sealed record NodeFault(NodeFaultKind Kind, string Node)
{
    public static readonly TimeSpan CutDuration = TimeSpan.FromSeconds(120);

    /// <summary>Each kind on each node, in the order in which they run.</summary>
    public static IReadOnlyList<NodeFault> All { get; } =
        [.. from kind in Enum.GetValues<NodeFaultKind>() from node in Lab.Nodes select new NodeFault(kind, node)];

    /// <summary>All faults, or the faults that NODE_FAULTS names, such as "drain,cut:node-b".</summary>
    public static IReadOnlyList<NodeFault> Choose()
    {
        if (Environment.GetEnvironmentVariable("NODE_FAULTS") is not { Length: > 0 } text)
            return All;

        var names = text.Split(',', StringSplitOptions.TrimEntries);
        var unknown = names.Where(name => !All.Any(fault => fault.IsNamed(name))).ToList();
        Assert.True(unknown.Count == 0, $"NODE_FAULTS has unknown faults: {string.Join(' ', unknown)}");
        return [.. All.Where(fault => names.Any(fault.IsNamed))];
    }

    public override string ToString() => Kind switch
    {
        NodeFaultKind.Drain => $"{Node} is drained",
        NodeFaultKind.Off => $"{Node} is powered off",
        _ => $"{Node} is cut off for {CutDuration.TotalSeconds:0} s",
    };

    private bool IsNamed(string name)
    {
        var kind = $"{Kind}".ToLowerInvariant();
        return name == kind || name == $"{kind}:{Node}";
    }
}
