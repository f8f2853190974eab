using RedisInfra.Contract.Pods;

namespace Lab.Tests.Walk;

/// <summary>Makes a server hang, kills it or cuts it off, and remembers which writes that may cost.</summary>
internal sealed class Faults(CliProject project, WalkLog log, Random random)
{
    private const int KilobytesPerSecond = 1;

    private static readonly string[] s_kinds = [ServerFault.Hang, ServerFault.Kill, ServerFault.Cut];

    private readonly List<(DateTimeOffset From, DateTimeOffset Until)> _windows = [];

    /// <summary>Whether a write was younger than <see cref="ServerFault.SafeAge"/> at a fault.</summary>
    public bool Excuses(AcknowledgedWrite write) =>
        _windows.Any(window => write.AcknowledgedAt > window.From && write.AcknowledgedAt <= window.Until);

    /// <summary>Runs a command, with a fault in its first seconds, or as soon as slots move.</summary>
    public async Task<CliResult> AccompanyAsync(string line, bool movesSlots)
    {
        var draw = new Draw(s_kinds[random.Next(s_kinds.Length)], random.Next(), random.Next(5, 45));
        var delay = TimeSpan.FromSeconds(random.Next(15));
        var slowFor = TimeSpan.FromSeconds(random.Next(2) == 0 ? 0 : random.Next(5, 40));
        var pods = await ServersAsync();
        var targets = slowFor > TimeSpan.Zero ? await FindMastersAsync(pods) : pods;
        var target = targets[draw.Pod % targets.Count];

        // Only replicas get a slow link, because a master with it is cut off, which is a fault of its own.
        var slowLinks = new List<PodFaults>();
        var set = target.Name[..(target.Name.LastIndexOf('-') + 1)];
        foreach (var pod in pods.Except(targets).Where(pod => pod.Name.StartsWith(set, StringComparison.Ordinal)))
        {
            log.Add($"# tc limits the link to {pod.Name} to {KilobytesPerSecond} kB/s, for {slowFor.Seconds} s first.");
            slowLinks.Add(await PodFaults.SlowLinkAsync(pod.Uid, KilobytesPerSecond));
        }

        await Task.Delay(slowFor);
        var isAimed = movesSlots && slowLinks.Count == 0;
        var command = log.RunAsync(line);
        if (isAimed)
            target = await FindMovingAsync(command, draw.Pod) ?? target;
        else
            await Task.WhenAny(command, Task.Delay(delay));
        var fault = CauseAsync(draw, target);
        await Task.WhenAny(fault, Task.Delay(TimeSpan.FromSeconds(1)));
        foreach (var link in slowLinks)
            await link.DisposeAsync();
        await fault;
        return await command;
    }

    private async Task CauseAsync(Draw draw, LivePod pod)
    {
        log.Add($"# {Timeline.Now:HH:mm:ss}: a {draw.Kind} of {pod.Name}, for up to {draw.Seconds} s.");
        var from = Timeline.Now - ServerFault.SafeAge;
        try
        {
            await ServerFault.CauseAsync(draw.Kind, pod, TimeSpan.FromSeconds(draw.Seconds));
        }
        catch (Exception missed) when (missed is InvalidOperationException or ArgumentException)
        {
            log.Add($"# The command has replaced that server first: {missed.Message}");
        }

        _windows.Add((from, Timeline.Now));
    }

    /// <summary>A member whose agent has been told of a move; null if the command ends first.</summary>
    private async Task<LivePod?> FindMovingAsync(Task command, int choice)
    {
        while (!command.IsCompleted)
        {
            var servers = (await ServersAsync()).Select(pod => (Pod: pod, Process: PodFaults.TryFindProcess(pod.Uid)));
            var holds = servers.ToDictionary(
                server => server.Pod, server => $"/proc/{server.Process}/root{PodLayout.MoveHold}");
            for (var poll = 0; poll < 100; poll++)
            {
                if (holds.Where(hold => File.Exists(hold.Value)).ToList() is [_, ..] moving)
                    return moving[choice % moving.Count].Key;
                await Task.Delay(TimeSpan.FromMilliseconds(20));
            }
        }

        return null;
    }

    /// <summary>The pods that don't call themselves replicas.</summary>
    private async Task<List<LivePod>> FindMastersAsync(List<LivePod> pods)
    {
        var roles = await Task.WhenAll(pods.Select(pod => project.RedisAsync(pod.Name, "ROLE")));
        return [.. pods.Where((_, index) => !roles[index].Contains("slave", StringComparison.Ordinal))];
    }

    private async Task<List<LivePod>> ServersAsync() =>
        [.. (await project.PodsAsync(Steps.ServerLabels)).OrderBy(pod => pod.Name)];

    private sealed record Draw(string Kind, int Pod, int Seconds);
}
