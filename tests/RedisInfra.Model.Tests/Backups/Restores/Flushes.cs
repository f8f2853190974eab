using RedisInfra.Contract.Backups;

namespace RedisInfra.Model.Tests.Backups.Restores;

internal static class Flushes
{
    private static readonly DateTimeOffset s_noon = new(2026, 12, 27, 12, 0, 0, TimeSpan.Zero);

    /// <summary>A kept flush that has deleted five keys from each of these databases, some time after noon.</summary>
    public static NotedFlush At(int seconds, params int[] databases) =>
        new(s_noon.AddSeconds(seconds), databases.ToDictionary(database => database, _ => 5L), new("", 100, "", 5));
}
