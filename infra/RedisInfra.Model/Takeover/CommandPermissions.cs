using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Model.Takeover;

/// <summary>The ACL rules of a user, without passwords, and without the names of keys and channels.</summary>
/// <param name="Selectors">The user's own rules, and then the rules of each of its selectors: "+@all -@admin".</param>
public sealed record CommandPermissions(IReadOnlyList<string> Selectors)
{
    private const int DigestLength = 8;

    private static readonly (string Command, string Category)[] s_usualWrites =
    [
        ("set", "string"), ("incr", "string"), ("del", "keyspace"), ("hset", "hash"), ("lpush", "list"),
        ("rpush", "list"), ("sadd", "set"), ("zadd", "sortedset"), ("xadd", "stream"),
    ];

    /// <summary>
    /// The patterns of keys and channels. Rules may be secret, so all but "~*" and "&amp;*" only have a digest after
    /// their first character.
    /// </summary>
    public IReadOnlyList<string> Patterns { get; init; } = [];

    /// <summary>Whether no command is denied, whichever categories it has.</summary>
    internal bool AllowsAll => Selectors.Any(rules => rules.Split(' ')[^1] == "+@all");

    /// <summary>Whether the user may change keys, but MULTI or EXEC is refused.</summary>
    public bool AllowsWritesWithoutTransactions
    {
        get
        {
            var allowsWrites = s_usualWrites.Any(write => Allows(write.Command, ["write", write.Category]));
            var allowsMulti = Allows("multi", ["transaction", "fast"]);
            return allowsWrites && !(allowsMulti && Allows("exec", ["transaction", "slow"]));
        }
    }

    /// <summary>Reads rules in the notation of ACL SETUSER.</summary>
    public static CommandPermissions Parse(string rules)
    {
        var current = new List<string>();
        var selectors = new List<List<string>> { current };
        foreach (var word in rules.ToLowerInvariant().Split(' '))
        {
            if (word.StartsWith('('))
            {
                current = [];
                selectors.Add(current);
            }

            var rule = word.Trim('(', ')') switch
            {
                "allcommands" => "+@all",
                "nocommands" => "-@all",
                var other => other,
            };
            if (rule is ['+' or '-', _, ..])
                current.Add(rule);
            if (word.EndsWith(')'))
                current = selectors[0];
        }

        return new([.. selectors.Select(words => string.Join(' ', words))])
        {
            Patterns = [.. rules.Split(' ').Select(word => PatternOf(word.Trim('(', ')'))).OfType<string>()],
        };
    }

    /// <summary>Whether these rules have a pattern that the other rules neither have nor cover with "*".</summary>
    internal bool HasPatternsBeyond(CommandPermissions other) =>
        Patterns.Except(other.Patterns).Any(pattern => !other.Patterns.Contains($"{pattern[0]}*"));

    private static string? PatternOf(string rule) => rule switch
    {
        "~*" or "allkeys" => "~*",
        "&*" or "allchannels" => "&*",
        ['~' or '%', ..] => $"~{Digest(rule)}",
        ['&', ..] => $"&{Digest(rule)}",
        _ => null,
    };

    private static string Digest(string rule) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(rule)))[..DigestLength];

    /// <summary>In each selector, the last rule that matches the command decides.</summary>
    /// <param name="command">"get" or "config|get", in lower case.</param>
    /// <param name="categories">The ACL categories of the command.</param>
    internal bool Allows(string command, IEnumerable<string> categories)
    {
        return Selectors.Any(rules => rules.Split(' ').LastOrDefault(Matches) is ['+', ..]);

        bool Matches(string rule) => rule switch
        {
            [_, '@', .. var category] => category == "all" || categories.Contains(category),
            // If the server hasn't reported the subcommand, it may have been the allowed one.
            ['+', .. var name] when name.Split('|')[0] == command => true,
            [_, .. var name] => name == command || name == command.Split('|')[0],
            _ => false,
        };
    }
}
