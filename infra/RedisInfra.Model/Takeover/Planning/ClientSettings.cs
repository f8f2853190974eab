namespace RedisInfra.Model.Takeover.Planning;

/// <summary>The settings that clients notice. <c>inspect</c> copies them, and the preview compares them.</summary>
public static class ClientSettings
{
    public const string Policy = "maxmemory-policy";

    private const string Notifications = "notify-keyspace-events";

    /// <summary>Each setting with the value that it has unless it is declared.</summary>
    public static IReadOnlyDictionary<string, string> Defaults { get; } =
        new Dictionary<string, string> { [Policy] = "noeviction", [Notifications] = "", ["timeout"] = "0" };

    /// <summary>The settings of a source that have another value with these declared settings.</summary>
    public static IEnumerable<(string Name, string Old, string New)> Differences(
        IReadOnlyDictionary<string, string> source, IReadOnlyDictionary<string, string> declared) =>
        from setting in source
        let value = declared.GetValueOrDefault(setting.Key, Defaults[setting.Key]).Trim('"', '\'')
        where !AreEqual(setting.Key, setting.Value, value)
        select (setting.Key, setting.Value, value);

    /// <summary>The server has its own order for the flags of notifications.</summary>
    private static bool AreEqual(string name, string left, string right) =>
        name == Notifications ? left.ToHashSet().SetEquals(right) : left == right;
}
