using System.Collections.Immutable;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>A key of a nutcracker file with one of three kinds of values.</summary>
internal sealed record NutcrackerEntry(string Key, int Line)
{
    /// <summary>The value if it is a string, or null.</summary>
    public string? Text { get; init; }

    /// <summary>The value if it is a list of strings; otherwise the default array (IsDefault).</summary>
    public ImmutableArray<(string Text, int Line)> Items { get; init; }

    /// <summary>
    /// The value if it is a map, which holds the keys of a pool; otherwise the default array (IsDefault).
    /// </summary>
    public ImmutableArray<NutcrackerEntry> Entries { get; init; }
}
