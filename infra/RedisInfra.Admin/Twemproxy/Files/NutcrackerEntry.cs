using System.Collections.Immutable;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>A key of a nutcracker file with one of three kinds of values.</summary>
internal sealed record NutcrackerEntry(string Key, int Line)
{
    /// <summary>The value if it is a string, or null.</summary>
    public string? Text { get; init; }

    /// <summary>The value if it is a list of strings.</summary>
    public ImmutableArray<(string Text, int Line)> Items { get; init; }

    /// <summary>The value if it is a map: the keys of a pool.</summary>
    public ImmutableArray<NutcrackerEntry> Entries { get; init; }
}
