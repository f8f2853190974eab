using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Servers;

/// <summary>Decides whether a master refuses writes for lack of memory, or soon will. Pure.</summary>
public static class FullMemory
{
    /// <summary>A full server falls a little below maxmemory whenever a client leaves.</summary>
    private const int FullPercent = 99;
    private const int NearlyPercent = 90;

    /// <summary>An error, a warning, or null if there is room or the server can evict keys.</summary>
    /// <param name="name">The server in messages.</param>
    /// <param name="info">The server's answer to INFO.</param>
    public static Diagnostic? Check(string name, InfoText info)
    {
        var maxMemory = info.Number("maxmemory");
        var policy = info.Text("maxmemory_policy");
        var used = info.CountedMemory;
        var hasRoom = maxMemory == 0 || used * 100 < maxMemory * NearlyPercent;
        if (hasRoom || EvictionPolicy.CanEvict(info) || info.Text("role") != "master")
            return null;

        var isFull = used * 100 >= maxMemory * FullPercent;
        var error = isFull ? ServerErrors.MemoryFull : ServerErrors.MemoryNearlyFull;
        var isInCluster = info.Number("cluster_enabled") == 1;
        return error.At(
            name, $"The master uses {Amounts.Bytes(used)} of {Amounts.Bytes(maxMemory)} (maxmemory) with {policy}.",
            remedy: isInCluster ? error.Remedy : "Declare more memory, or store less data.");
    }
}
