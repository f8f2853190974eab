using System.Globalization;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Top;

/// <summary>How busy a server was between two answers to INFO, and what it held at the start.</summary>
/// <param name="CpuPercent">The CPU time of the server's process; 100 is one core.</param>
/// <param name="NetworkBytesPerSecond">The traffic in both directions, including replication.</param>
/// <param name="MemoryBytes">The memory that the server compares with its maxmemory.</param>
public sealed record ServerLoad(
    long CommandsPerSecond, double CpuPercent, long NetworkBytesPerSecond, long Keys, long MemoryBytes)
{
    private const string Commands = "total_commands_processed";

    /// <summary>The load; null if the server has restarted or reset its counters in between.</summary>
    public static ServerLoad? Between(InfoText before, InfoText after)
    {
        // The server's own clock leaves out the delays of the tunnel.
        var seconds = Increase("server_time_usec") / TimeSpan.MicrosecondsPerSecond;
        var hasRestarted = before.Text("run_id") != after.Text("run_id");
        if (hasRestarted || seconds <= 0 || Increase(Commands) < 0)
            return null;

        var cpuSeconds = Increase("used_cpu_user") + Increase("used_cpu_sys");
        var traffic = Increase("total_net_input_bytes") + Increase("total_net_output_bytes");
        return new(
            (long)Math.Round(Increase(Commands) / seconds), 100 * cpuSeconds / seconds, (long)(traffic / seconds),
            before.KeyCount, before.CountedMemory);

        double Increase(string field) => Read(after, field) - Read(before, field);
    }

    private static double Read(InfoText info, string field) =>
        double.TryParse(info.Text(field), CultureInfo.InvariantCulture, out var value) ? value : 0;
}
