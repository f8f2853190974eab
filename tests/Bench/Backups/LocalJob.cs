using System.Diagnostics;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Provider.Pods;
using RedisInfra.Tests;

namespace RedisInfra.Bench.Backups;

/// <summary>The containers of a Job as processes: the agent that the provider carries, rclone, and a server.</summary>
/// <param name="build">Of the temporary server.</param>
/// <param name="variables">Those of all containers.</param>
internal sealed class LocalJob(ServerBuild build, IReadOnlyDictionary<string, string> variables)
{
    private const string Password = "bench";

    /// <summary>The commands that give a server the users of Jobs.</summary>
    public static IEnumerable<string[]> Users => new[] { BackupLayout.User, BackupLayout.RestoreUser }
        .Select(user => $"ACL SETUSER {user} on >{Password} ~* +@all".Split(' '));

    /// <returns>The time from the start of its first process, and the peak memory of the agent and of rclone.</returns>
    public async Task<(TimeSpan Time, long Agent, long Rclone)> RunAsync(
        string command, BackupSettings settings, CancellationToken token)
    {
        var (root, rclone) = (Mount(), await Rclone.FindAsync(token));
        List<Process> sidecars = [];
        try
        {
            var start = Stopwatch.GetTimestamp();
            sidecars.Add(Sidecar(new(rclone, Local(BackupLayout.RcloneArguments))));
            if (settings.Restore is not null)
                sidecars.Add(Sidecar(build.Server(Local(BackupLayout.ServerArguments))));
            var agent = new ProcessStartInfo(
                "dotnet", [$"{root}{PodLayout.AgentFolder}/{PodLayout.AgentProgram}", command]);
            foreach (var (name, value) in BackupLayout.Runtime)
                agent.Environment[name] = value;
            (agent.Environment["POD_ROOT"], agent.Environment[BackupLayout.Settings]) =
                (root, Document.Write(settings));
            var ran = await MeasuredProcess.SucceedAsync(agent, token);
            return (Stopwatch.GetElapsedTime(start), ran.PeakBytes, sidecars[0].PeakWorkingSet64);
        }
        finally
        {
            foreach (var sidecar in sidecars)
            {
                sidecar.Kill();
                await sidecar.WaitForExitAsync(CancellationToken.None);
                sidecar.Dispose();
            }

            Directory.Delete(root, recursive: true);
        }

        IEnumerable<string> Local(IEnumerable<string> arguments) => arguments.Select(argument => argument
            .Replace(PodLayout.RunFolder, root + PodLayout.RunFolder)
            .Replace(BackupLayout.Scratch, root + BackupLayout.Scratch));
    }

    /// <summary>Gives a program the variables with which rclone finds the bucket.</summary>
    public ProcessStartInfo WithTarget(ProcessStartInfo start)
    {
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        return start;
    }

    private Process Sidecar(ProcessStartInfo start) => Process.Start(WithTarget(start))!;

    /// <returns>A new folder with the volumes of a pod.</returns>
    private static string Mount()
    {
        var root = Directory.CreateTempSubdirectory("redisinfra-bench-").FullName;
        var access = $"{root}{PodLayout.AccessFolder}/..1";
        foreach (var folder in new[] { PodLayout.RunFolder, PodLayout.AgentFolder, BackupLayout.Scratch })
            Directory.CreateDirectory(root + folder);
        foreach (var (name, content) in AgentProgram.Files)
            File.WriteAllBytes($"{root}{PodLayout.AgentFolder}/{name}", content);
        Directory.CreateDirectory(access);
        File.CreateSymbolicLink($"{root}{PodLayout.AccessFolder}/..data", "..1");
        File.WriteAllText($"{access}/internal", "plain");
        foreach (var file in new[] { BackupLayout.Password, BackupLayout.RestorePassword })
            File.WriteAllText($"{access}/{file}", Password);
        return root;
    }
}
