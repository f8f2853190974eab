namespace RedisInfra.Agent.Memory.Planning;

/// <summary>The settings with which the memory guard makes a server defragment its memory.</summary>
public static class Defragmentation
{
    /// <summary>The setting whose odd value shows that the guard has set it, also to the next agent.</summary>
    public const string MarkSetting = "active-defrag-ignore-bytes";

    private const string Mark = "1048577";

    /// <summary>The server spends 50 to 75 % of its time on defragmentation while it has these settings.</summary>
    public static IReadOnlyDictionary<string, string> Settings { get; } = new Dictionary<string, string>
    {
        ["activedefrag"] = "yes",
        [MarkSetting] = Mark,
        ["active-defrag-threshold-lower"] = "1",
        ["active-defrag-cycle-min"] = "50",
        ["active-defrag-cycle-max"] = "75",
    };

    /// <summary>Whether a server with these settings has them from the guard.</summary>
    public static bool IsIn(IReadOnlyDictionary<string, string> settings) =>
        settings.GetValueOrDefault(MarkSetting) == Mark;
}
