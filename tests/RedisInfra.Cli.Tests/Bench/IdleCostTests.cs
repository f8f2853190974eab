using RedisInfra.Bench.Commands;
using RedisInfra.Bench.Idle;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests.Bench;

public class IdleCostTests
{
    private static readonly TimeSpan s_time = TimeSpan.FromSeconds(10);

    [Fact]
    public void ToTable_Pods_CostWhatTheMachineDidntDoWithoutThem()
    {
        var plain = new IdleCost(
            IdleKind.TcpProbes, 5, Work(busySeconds: 1, podSeconds: 0, processes: 20),
            Work(busySeconds: 2, podSeconds: 0.5, processes: 20));
        var cluster = new IdleCost(
            "cluster", 6, Work(busySeconds: 1, podSeconds: 0, processes: 20),
            Work(busySeconds: 4, podSeconds: 1.5, processes: 350))
        { AgentBytes = 11_100_000, AgentShare = 1.84 };

        var output = new StringWriter();
        Terminal.Plain(output).Write(IdleBenchCommand.ToTable([plain, cluster]));

        var rows = output.ToString().Split('\n').Where(line => line.Contains(" │ ", StringComparison.Ordinal))
            .Select(line => line.Split('│', StringSplitOptions.TrimEntries)[1..^1]).ToList();
        Assert.Equal(["tcp-probes", "5", "2.0", "1.0", "0", "", "1.00x", "10", "", ""], rows[1]);
        Assert.Equal(["cluster", "6", "5.0", "2.5", "33", "", "2.50x", "10", "11.1", "1.8x"], rows[2]);
    }

    /// <summary>Ten seconds of two processors. What the kernel sampled of processes isn't taken.</summary>
    private static MachineWork Work(double busySeconds, double podSeconds, int processes)
    {
        var before = MachineWork.Parse(TimeSpan.FromHours(1), Stat(500_000, 7000), TimeSpan.FromSeconds(40));
        var after = MachineWork.Parse(
            TimeSpan.FromHours(1) + s_time, Stat(500_000 + (int)(100 * (20 - busySeconds)), 7000 + processes),
            TimeSpan.FromSeconds(40 + podSeconds));
        return after - before;
    }

    private static string Stat(int idle, int processes) => $"""
        cpu  28804 1854 5589 {idle - 207} 207 0 81 0 0 0
        cpu0 14102 964 2857 4475 43 0 11 0 0 0
        cpu1 14702 889 2732 3911 164 0 70 0 0 0
        intr 1209 0 0
        ctxt 2718
        btime 1797574560
        processes {processes}
        procs_running 1

        """;
}
