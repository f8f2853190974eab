using System.Diagnostics;

namespace RedisInfra.Cli.Common;

/// <summary>Runs a program until it ends. Cancellation kills it together with its child processes.</summary>
internal static class Child
{
    /// <summary>Passes every line of output to <paramref name="line"/> (from one thread at a time).</summary>
    public static Task<int> RunAsync(
        string file, IEnumerable<string> arguments, Action<string>? line, CancellationToken cancellationToken) =>
        RunAsync(file, arguments, line, line, cancellationToken);

    /// <summary>Passes the lines of standard output and of standard error to separate callbacks.</summary>
    public static async Task<int> RunAsync(
        string file, IEnumerable<string> arguments, Action<string>? output, Action<string>? error,
        CancellationToken cancellationToken)
    {
        var start = new ProcessStartInfo(file, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        var gate = new Lock();
        var readers = Task.WhenAll(Read(process.StandardOutput, output), Read(process.StandardError, error));
        return await WaitAsync(process, readers, cancellationToken);

        async Task Read(StreamReader reader, Action<string>? line)
        {
            while (await reader.ReadLineAsync(cancellationToken) is { } text)
            {
                lock (gate)
                {
                    line?.Invoke(text);
                }
            }
        }
    }

    /// <summary>
    /// Waits for the rest of the output, but only briefly: child processes that still run may keep the pipes open, and
    /// the program's own lines arrive within moments. The wait is split into short pauses, so that a stall of the
    /// machine uses up only one pause and not the whole wait.
    /// </summary>
    private static async Task DrainOutputAsync(Task readers, CancellationToken cancellationToken)
    {
        const int Pauses = 10;
        for (var pause = 0; pause < Pauses && !readers.IsCompleted; pause++)
            await Task.WhenAny(readers, Task.Delay(TimeSpan.FromMilliseconds(100), cancellationToken));
    }

    private static async Task<int> WaitAsync(Process process, Task readers, CancellationToken cancellationToken)
    {
        try
        {
            await process.WaitForExitAsync(cancellationToken);
            await DrainOutputAsync(readers, cancellationToken);
            return process.ExitCode;
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }
}
