using System.Diagnostics;
using System.Runtime.InteropServices;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// Runs the Pulumi CLI. A cancellation never kills the CLI, because that would leave the stack locked. Ctrl-C and
/// SIGTERM are passed on as Ctrl-C, and the CLI ends when it is ready to.
/// </summary>
/// <param name="Path">The executable.</param>
/// <param name="Folder">The folder of the project.</param>
/// <param name="Variables">The variables that the CLI gets in addition to the environment of this process.</param>
internal sealed record PulumiCli(string Path, string Folder, IReadOnlyDictionary<string, string> Variables)
{
    /// <summary>On a terminal, the keyboard's Ctrl-C reaches the CLI by itself.</summary>
    private static bool SharesTerminal => !Console.IsInputRedirected;

    /// <summary>Finds or installs the CLI, and prepares its environment for a project.</summary>
    /// <exception cref="DiagnosticException">RI6063: there is no CLI that fits.</exception>
    public static async Task<PulumiCli> OpenAsync(Project project, CancellationToken cancellationToken)
    {
        // NuGet can't keep the tool's package for "any" platform from being installed on Windows.
        if (OperatingSystem.IsWindows())
        {
            throw new DiagnosticException(CommandLineErrors.ProgramMissing.At(
                "sh", "The command redisinfra needs Linux or macOS.", remedy: "On Windows, run it in WSL."));
        }

        if (!Programs.AreInstalled)
        {
            throw new DiagnosticException(CommandLineErrors.ProgramMissing.At(
                "redisinfra", "This single file lacks the programs that Pulumi starts, so it can't work on a stack.",
                remedy: "Name a namespace, as in `redisinfra status --namespace NAMESPACE`. For a stack, install the "
                    + ".NET tool: see docs/reference/command-line.md."));
        }

        var installer = ToolInstaller.Create(Console.Error.WriteLine);
        var path = (await installer.FindAsync(PulumiSdk.Current.Cli, cancellationToken)).Single();
        var variables = PulumiEnvironment.Prepare(path, project);
        LocalState.DeleteEmptyAttributeFiles(variables.GetValueOrDefault(PulumiEnvironment.Backend));
        return new(path, project.Folder, variables);
    }

    /// <summary>Runs a command that has the standard streams of this process.</summary>
    public Task<PulumiResult> PassAsync(IEnumerable<string> arguments, CancellationToken cancellationToken) =>
        RunAsync(new(Path, arguments), cancellationToken);

    /// <summary>Runs a command whose output the user sees. Its errors are only in the result.</summary>
    public Task<PulumiResult> ShowAsync(IEnumerable<string> arguments, CancellationToken cancellationToken) =>
        RunAsync(new(Path, arguments) { RedirectStandardError = true }, cancellationToken);

    /// <summary>Runs a command that asks nothing and shows nothing.</summary>
    public Task<PulumiResult> ReadAsync(IEnumerable<string> arguments, CancellationToken cancellationToken) => RunAsync(
        new(Path, ["--non-interactive", .. arguments]) { RedirectStandardOutput = true, RedirectStandardError = true },
        cancellationToken);

    /// <summary>Runs a command that asks nothing, and whose output is read while the command runs.</summary>
    public Task<PulumiResult> FollowAsync(
        IEnumerable<string> arguments, Func<TextReader, Task> follow, CancellationToken cancellationToken) => RunAsync(
        new(Path, ["--non-interactive", .. arguments]) { RedirectStandardOutput = true, RedirectStandardError = true },
        cancellationToken, follow);

    private async Task<PulumiResult> RunAsync(
        ProcessStartInfo start, CancellationToken cancellationToken, Func<TextReader, Task>? follow = null)
    {
        cancellationToken.ThrowIfCancellationRequested();
        start.WorkingDirectory = Folder;
        // The CLI is a Go program with a small heap, and spends a fifth of its time collecting garbage by default.
        start.Environment.TryAdd("GOGC", "400");
        foreach (var (name, value) in Variables)
            start.Environment[name] = value;
        // Start the CLI in its own session, so that a signal to the process group doesn't reach it twice. A second
        // Ctrl-C ends the engine in the middle of a step.
        if (!SharesTerminal)
            StartThrough(start, "/usr/bin/setsid");
        // An engine that outlived a killed ./redisinfra would go on unseen, and hold the lock.
        if (OperatingSystem.IsLinux())
            start.KillOnParentExit = true;

        using var process = Process.Start(start)!;
        StartedProcesses.Here.Add(process.Id);
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Forward);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Forward);
        var output = ReadToEndAsync(start.RedirectStandardOutput ? process.StandardOutput : null, follow);
        var errors = ReadToEndAsync(start.RedirectStandardError ? process.StandardError : null);
        await process.WaitForExitAsync();
        // A process that a signal has ended may have left its lock. Its exit code is 128 plus the signal.
        var wasKilled = process.ExitCode is > 128 and < 255;
        if (!wasKilled)
            StartedProcesses.Here.Remove(process.Id);
        return new(process.ExitCode == 0, await output, await errors);

        void Forward(PosixSignalContext signal)
        {
            signal.Cancel = true;
            var arrivesByItself = SharesTerminal && signal.Signal == PosixSignal.SIGINT;
            if (!arrivesByItself)
                process.Signal(PosixSignal.SIGINT);
        }
    }

    /// <summary>Returns what <paramref name="follow"/> has left of a stream.</summary>
    private static async Task<string> ReadToEndAsync(StreamReader? stream, Func<TextReader, Task>? follow = null)
    {
        if (stream is null)
            return "";
        try
        {
            await (follow?.Invoke(stream) ?? Task.CompletedTask);
        }
        catch
        {
            // A full pipe would block the CLI in the middle of an update.
            await stream.BaseStream.CopyToAsync(Stream.Null);
            throw;
        }

        return await stream.ReadToEndAsync();
    }

    /// <summary>Starts the CLI through a wrapper that execs it, if this system has the wrapper.</summary>
    private static void StartThrough(ProcessStartInfo start, string program)
    {
        if (!File.Exists(program))
            return;
        start.ArgumentList.Insert(0, start.FileName);
        start.FileName = program;
    }
}
