using System.Text;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Harness;

// What tests with node faults need: the places of pods, the return to health, and a report that explains a failure.
internal sealed partial class CliProject
{
    private const string SinglePointOfFailure = "RI4985";

    /// <summary>Each call of status takes seconds of CPU time, and load causes failovers.</summary>
    private static readonly TimeSpan s_statusPause = TimeSpan.FromSeconds(10);

    /// <summary>The pods with these labels, also pending and terminating ones, but not completed ones.</summary>
    public async Task<IReadOnlyList<NodePod>> NodePodsAsync(string labels = "") =>
    [
        .. from pod in await ListAsync("Pod", labels)
           where (string?)pod["status"]!["phase"] != "Succeeded"
           let metadata = pod["metadata"]!
           let isRunning = metadata["deletionTimestamp"] is null && pod["status"]!["conditions"] is not null
           select new NodePod(
               (string)metadata["name"]!,
               (string?)metadata["labels"]?["app.kubernetes.io/component"] ?? "",
               (string?)pod["spec"]!["nodeName"] ?? "",
               (string?)pod["status"]!["podIP"] ?? "",
               isRunning && IsReady(pod)),
    ];

    /// <summary>Waits until all pods work. The masters may still be in the wrong places.</summary>
    public Task WaitUntilWholeAsync() => WaitForStatusAsync(Poll.Healing, SinglePointOfFailure);

    /// <summary>
    /// Waits until <c>status</c> is ok, which may need the agents to spread the masters.
    /// </summary>
    public Task WaitUntilOkAsync() => WaitForStatusAsync(TimeSpan.FromMinutes(9));

    /// <summary>Runs the steps of a test, and prints the report if they fail. Undo faults outside of it.</summary>
    public async Task ReportOnFailureAsync(Func<Task> steps)
    {
        var startedAt = Timeline.Now;
        try
        {
            await steps();
        }
        catch (Exception failure)
        {
            Timeline.Print($"failed: {failure.Message}");
            Console.WriteLine(await ReportAsync(startedAt));
            throw;
        }
    }

    /// <summary>The nodes, the pods, <c>status</c>, and the last lines that each container logged since then.</summary>
    public async Task<string> ReportAsync(DateTimeOffset since)
    {
        var nodes = await Lab.TryKubectlAsync("get", "nodes");
        var pods = await Lab.TryKubectlAsync("-n", Namespace, "get", "pods", "-o", "wide");
        var status = await RunAsync("status");
        return string.Join('\n', nodes.Output, pods.Output, status.Output, ReadLogs(since));
    }

    /// <summary>Reads from the disks of the nodes, because kubectl can't reach a node that is off or cut off.</summary>
    public string ReadLogs(DateTimeOffset since)
    {
        const int LinesPerContainer = 80;
        var files =
            from node in Directory.GetDirectories(Path.Combine(LabScripts.Home, "cluster", "nodes"))
            from pod in ReadIfPresent(() => Directory.GetDirectories($"{node}/log/pods", $"{Namespace}_*"))
            from log in ReadIfPresent(() => Directory.GetFiles(pod, "*.log", SearchOption.AllDirectories))
            select log;

        var logs = new StringBuilder();
        foreach (var file in files)
        {
            var lines = ReadIfPresent(() => File.ReadAllLines(file)).Where(IsRecent).ToList();
            if (lines.Count > 0)
                logs.AppendLine($"--- {file}").AppendJoin('\n', lines.TakeLast(LinesPerContainer)).AppendLine();
        }

        return logs.ToString();

        bool IsRecent(string line) => DateTimeOffset.TryParse(line.Split(' ')[0], out var time) && time >= since;
    }

    /// <summary>The kubelet deletes the logs of a pod with the pod.</summary>
    private static string[] ReadIfPresent(Func<string[]> read)
    {
        try
        {
            return read();
        }
        catch (IOException)
        {
            return [];
        }
    }

    private async Task WaitForStatusAsync(TimeSpan limit, params string[] acceptedRisks)
    {
        var problem = "";
        await Poll.UntilAsync(
            async () =>
            {
                var unready = (await NodePodsAsync()).Where(pod => !pod.IsReady).Select(pod => pod.Name).ToList();
                if (unready.Count > 0)
                {
                    problem = $"ready pods {string.Join(' ', unready)}";
                    await Task.Delay(TimeSpan.FromSeconds(1));
                    return false;
                }

                var status = await RunAsync("status");
                if (status.HasNoProblemExcept(acceptedRisks))
                    return true;

                problem = $"a good status, but it is:\n{status.Output}";
                await Task.Delay(s_statusPause);
                return false;
            },
            limit, () => problem);
    }
}
