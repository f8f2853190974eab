using System.Text.RegularExpressions;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>A pod in any namespace that may be a client of a takeover's source.</summary>
public sealed partial record ClientPod(string Namespace, string Name, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>Empty with hostNetwork, because all processes of a node share the node's address.</summary>
    public IReadOnlyList<string> Ips { get; init; } = [];

    /// <summary>The name of its ReplicaSet, StatefulSet or Job; null if it has no owner.</summary>
    public string? Owner { get; init; }

    /// <summary>
    /// What looks like a host in its variables and arguments. Never show these strings: some may be parts of passwords.
    /// </summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>The labels of its namespace; null if they weren't read.</summary>
    public IReadOnlyDictionary<string, string>? NamespaceLabels { get; init; }

    /// <summary>
    /// Finds hosts in a command line or in "NAME=value". A plain word only counts where a host is expected, because
    /// "CACHE_DRIVER=redis" doesn't mean a Service with that name.
    /// </summary>
    public static IEnumerable<string> FindHosts(string setting) => Word().Matches(setting)
        .Where(word => word.Groups["hint"].Success || word.Groups["port"].Success || word.Value.Contains('.'))
        .Select(word => word.Groups["host"].Value.ToLowerInvariant());

    /// <summary>"namespace/name".</summary>
    public override string ToString() => $"{Namespace}/{Name}";

    [GeneratedRegex(
        """
        (?<hint> (?<= // | @ | (hosts?|addr|address|sentinels?|\s-h)[=\s] ) )?
        (?<host> (?> [a-z0-9][\w.-]* ) ) (?! :// )
        (?<port> :\d+ )?
        """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    private static partial Regex Word();
}
