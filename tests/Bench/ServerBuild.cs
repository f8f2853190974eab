using System.Diagnostics;
using RedisInfra.Cli.Common;

namespace RedisInfra.Bench;

/// <summary>Which build of Redis is measured, and how its programs are run.</summary>
/// <param name="Name">"system" for what is on the PATH, else what the script calls it: 8.0, 8.6, valkey.</param>
/// <param name="Script">infra/lab/servers.sh; null for the system's own.</param>
public sealed record ServerBuild(string Name, string? Script)
{
    /// <summary>What is on the PATH.</summary>
    public static ServerBuild System { get; } = new("system", null);

    /// <summary>Whether this build is installed.</summary>
    public bool CanRun
    {
        get
        {
            var start = Command("redis-server", ["--version"]);
            start.RedirectStandardOutput = start.RedirectStandardError = true;
            using var process = Process.Start(start)!;
            process.WaitForExit();
            return process.ExitCode == 0;
        }
    }

    /// <summary>The build with this name.</summary>
    public static ServerBuild Named(string name) =>
        name == System.Name ? System : new(name, Path.Combine(Repository.Root, "infra", "lab", "servers.sh"));

    /// <summary>How one of its programs is started.</summary>
    /// <param name="program">redis-server or redis-cli.</param>
    /// <param name="arguments">Its arguments.</param>
    public ProcessStartInfo Command(string program, IEnumerable<string> arguments) => Script is null
        ? new ProcessStartInfo(program, arguments)
        : new ProcessStartInfo(Script, ["run", Name, program, .. arguments]);
}
