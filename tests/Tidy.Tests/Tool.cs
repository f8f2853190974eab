using System.Diagnostics;

namespace Tidy.Tests;

/// <summary>Programs that check the source.</summary>
internal static class Tool
{
    /// <summary>Fails the test with what the program printed, unless it ends with 0.</summary>
    public static async Task PassesAsync(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync();
        var output = await process.StandardOutput.ReadToEndAsync() + await errors;
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, output);
    }
}
