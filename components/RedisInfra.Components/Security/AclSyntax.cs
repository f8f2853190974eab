using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>
/// The ACL rules that a kind of server accepts in any of the versions in <see cref="AclTable"/>. `up` asks the running
/// server whether its own version accepts them, too.
/// </summary>
internal sealed class AclSyntax
{
    private static readonly string[] s_words =
    [
        "allkeys", "resetkeys", "allchannels", "resetchannels", "allcommands", "nocommands", "alldbs", "resetdbs",
    ];

    /// <summary>Rules for the whole user, which a selector can't contain.</summary>
    private static readonly string[] s_userWords =
        ["on", "off", "sanitize-payload", "skip-sanitize-payload", "clearselectors"];

    private readonly string[] _categories;
    private readonly string[] _commands;
    private readonly bool _hasModules;

    private AclSyntax(string server, string[] categories, string[] commands, bool hasModules)
    {
        Server = server;
        _categories = ["all", .. categories];
        _commands = commands;
        _hasModules = hasModules;
    }

    public static AclSyntax Redis { get; } = new(
        "Redis", [.. AclTable.Categories, .. AclTable.ModuleCategories], AclTable.Commands, hasModules: true);

    /// <summary>Sentinels have commands of their own, and can't load modules.</summary>
    public static AclSyntax Sentinel { get; } = new(
        "Sentinel", AclTable.Categories, AclTable.SentinelCommands, hasModules: false);

    /// <summary>The server's name for messages.</summary>
    public string Server { get; }

    public bool Accepts(string rule, bool isInSelector) => rule switch
    {
        ['~' or '&', ..] => rule.Length > 1,
        ['%', .. var rest] => IsKeyPermission(rest),
        ['+' or '-', '@', .. var category] => Has(_categories, category),
        ['+' or '-', .. var command] => IsCommand(command, isAllowed: rule[0] == '+'),
        ['d' or 'D', 'b' or 'B', '=', .. var databases] => databases.Split(',').All(db => ushort.TryParse(db, out _)),
        _ => Has(s_words, rule) || (!isInSelector && Has(s_userWords, rule)),
    };

    /// <summary>The valid rule that is closest to a misspelled rule; null if no rule is close.</summary>
    public string? Nearest(string rule, bool isInSelector)
    {
        var sign = rule.StartsWith('-') ? '-' : '+';
        return Spelling.Nearest(
            rule,
            [
                .. s_words, .. isInSelector ? [] : s_userWords, .. _categories.Select(category => $"{sign}@{category}"),
                .. _commands.Select(command => $"{sign}{command}"),
            ]);
    }

    /// <summary>Whether the text after "%" is a kind of access and a pattern, as in "R~app:*".</summary>
    private static bool IsKeyPermission(string text)
    {
        if (text.Split('~', 2) is not [var access, var pattern])
            return false;
        return pattern.Length > 0 && access.ToUpperInvariant() is "R" or "W" or "RW" or "WR";
    }

    private bool IsCommand(string command, bool isAllowed)
    {
        if (Has(_commands, command))
            return true;
        var parts = command.Split('|');
        if (parts.Length > 2 || parts[^1].Length == 0)
            return false;

        // The commands of modules, such as json.get, depend on the image.
        if (_hasModules && parts[0].Trim('.').Contains('.'))
            return true;

        // +select|0 allows a command with this first argument, if the command has no subcommands.
        return isAllowed && parts.Length == 2 && Has(_commands, parts[0])
            && !_commands.Any(known => known.StartsWith($"{parts[0]}|", StringComparison.OrdinalIgnoreCase));
    }

    private static bool Has(string[] known, string word) => known.Contains(word, StringComparer.OrdinalIgnoreCase);
}
