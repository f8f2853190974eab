namespace RedisInfra.Redis.Info;

/// <summary>A module that the official images of Redis 8 contain. It is only loaded if it is declared.</summary>
/// <param name="Name">The name by which users declare it.</param>
/// <param name="File">Its file in the image.</param>
/// <param name="LoadedName">Its name in MODULE LIST.</param>
/// <param name="KeyTypes">What TYPE answers for its keys.</param>
public sealed record OfficialModule(string Name, string File, string LoadedName, params IReadOnlyList<string> KeyTypes)
{
    public static OfficialModule Search { get; } = new("search", "redisearch.so", "search");

    public static IReadOnlyList<OfficialModule> All { get; } =
    [
        new("json", "rejson.so", "ReJSON", "ReJSON-RL"),
        Search,
        new("bloom", "redisbloom.so", "bf", "MBbloom--", "MBbloomCF", "CMSk-TYPE", "TopK-TYPE", "TDIS-TYPE"),
        new("timeseries", "redistimeseries.so", "timeseries", "TSDB-TYPE"),
    ];

    public string Path => $"/usr/local/lib/redis/modules/{File}";

    /// <summary>The module that users declare by this name; null if there is none.</summary>
    public static OfficialModule? Find(string name) => All.FirstOrDefault(module => module.Name == name);

    /// <summary>The name to declare for a name in MODULE LIST, which stays as it is for another module.</summary>
    public static string NameOfLoaded(string loaded) =>
        All.FirstOrDefault(module => module.LoadedName == loaded)?.Name ?? loaded;
}
