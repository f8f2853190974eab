using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>A module in the servers' image.</summary>
/// <param name="Name">
/// json, search, bloom or timeseries, which the official images of Redis 8 contain; or the absolute path of another
/// module's file, without spaces and quotes.
/// </param>
/// <param name="Args">The arguments of the module, on one line; none unless set.</param>
public sealed record RedisModule(string Name, string Args = "")
{
    internal string Path => OfficialModule.Find(Name)?.Path ?? Name;
}
