namespace RedisInfra.Model.Takeover.Planning;

/// <summary>The ACL permissions at a master of the source.</summary>
/// <param name="Users">The rules of each user, from ACL LIST.</param>
/// <param name="Categories">The categories of each command in lower case, from ACL CAT.</param>
public sealed record SourceAcl(IReadOnlyDictionary<string, CommandRules> Users, ILookup<string, string> Categories)
{
    /// <summary>Whether a user may run a command now, but not with its new rules.</summary>
    internal bool Loses(string user, string command, CommandRules newRules)
    {
        var name = command.ToLowerInvariant();
        // These need no permission, and "null" stands for no command.
        if (name is "auth" or "hello" or "quit" or "reset" or "null")
            return false;

        // Redis 6.2 only has categories for whole commands.
        var categories = Categories[Categories.Contains(name) ? name : name.Split('|')[0]];
        var isAllowedNow = Users.TryGetValue(user, out var oldRules) && oldRules.Allows(name, categories);
        return isAllowedNow && !newRules.Allows(name, categories);
    }
}
