namespace RedisInfra.Model.Takeover.Planning;

/// <summary>The ACL permissions at a master of the source.</summary>
/// <param name="Users">The users by name, from ACL LIST.</param>
/// <param name="Categories">The categories of each command in lower case, from ACL CAT.</param>
public sealed record SourceAcl(IReadOnlyDictionary<string, SourceUser> Users, ILookup<string, string> Categories)
{
    /// <summary>Whether a user may run a command now, but not with its new rules.</summary>
    internal bool Loses(string user, string command, CommandPermissions newRules)
    {
        var name = command.ToLowerInvariant();
        // These need no permission, and "null" stands for no command.
        if (name is "auth" or "hello" or "quit" or "reset" or "null")
            return false;

        // Redis 6.2 only has categories for whole commands.
        var categories = Categories[Categories.Contains(name) ? name : name.Split('|')[0]];
        var isAllowedNow = Users.TryGetValue(user, out var old) && old.Commands.Allows(name, categories);
        return isAllowedNow && !newRules.Allows(name, categories);
    }

    /// <summary>The commands that a user may only run with its new rules.</summary>
    internal IEnumerable<string> Gains(SourceUser old, CommandPermissions newRules) =>
        from command in Categories
        where newRules.Allows(command.Key, command) && !old.Commands.Allows(command.Key, command)
        select command.Key;
}

/// <summary>An ACL user of the source.</summary>
/// <param name="words">Its line of ACL LIST, after the name.</param>
public sealed class SourceUser(string[] words)
{
    public bool IsEnabled => words.Contains("on");

    public bool AcceptsAnyPassword => words.Contains("nopass");

    /// <summary>The SHA-256 of each of its passwords, in lower case.</summary>
    public IEnumerable<string> Digests => words.Where(word => word.StartsWith('#')).Select(word => word[1..]);

    /// <summary>Its permissions, as the setting <c>rules</c> takes them.</summary>
    public string Rules => string.Join(' ', words.Where(IsPermission));

    public CommandPermissions Commands => field ??= CommandPermissions.Parse(Rules);

    /// <summary>Whether it may run every command on every key.</summary>
    public bool IsUnrestricted => Commands.AllowsAll && words.Contains("~*");

    private static bool IsPermission(string word) =>
        word is not (['#', ..] or "on" or "off" or "nopass" or "sanitize-payload" or "skip-sanitize-payload");
}
