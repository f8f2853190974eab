using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Runner.Testing;

/// <summary>
/// Gets programs from apt, which verifies their checksums, without root. Homebrew isn't used, because it can only
/// install for the whole machine.
/// </summary>
internal static class SystemPackages
{
    public static bool HasApt => SearchPath.Has("apt-get");

    /// <summary>The same tool, which can also come from these Debian packages.</summary>
    public static Tool OrFromSystem(this Tool tool, params string[] debs) => HasApt
        ? tool with { FromSystem = (folder, deadline) => UnpackFromAptAsync(tool, debs, folder, deadline) }
        : tool;

    /// <summary>Unpacks the packages and the dependencies that the system lacks, without changing the system.</summary>
    private static async Task UnpackFromAptAsync(
        Tool tool, string[] debs, string folder, CancellationToken cancellationToken)
    {
        var apt = $"{folder}/apt";
        Directory.CreateDirectory($"{apt}/lists/partial");
        Directory.CreateDirectory($"{apt}/archives/partial");
        string[] aptGet =
        [
            "apt-get", "-qq", "-o", $"Dir::State::lists={apt}/lists", "-o", $"Dir::Cache={apt}",
            "-o", "Debug::NoLocking=true", "-o", "Acquire::Languages=none",
        ];
        await RunAsync([.. aptGet, "update"], cancellationToken);
        await RunAsync(
            [.. aptGet, "install", "--download-only", "--reinstall", "--no-install-recommends", .. debs],
            cancellationToken);
        foreach (var package in Directory.GetFiles($"{apt}/archives", "*.deb"))
            await RunAsync(["dpkg-deb", "--extract", package, $"{folder}/files"], cancellationToken);
        Directory.Delete(apt, recursive: true);

        Directory.CreateDirectory($"{folder}/bin");
        foreach (var program in tool.Programs)
        {
            var script = $"{folder}/bin/{program}";
            await File.WriteAllTextAsync(script, StartScript(program), cancellationToken);
            await RunAsync(["chmod", "+x", script], cancellationToken);
        }
    }

    private static string StartScript(string program) => $$"""
        #!/bin/sh
        files=${0%/*}/../files
        LD_LIBRARY_PATH=$files/usr/lib/$(uname -m)-linux-gnu exec "$files/usr/bin/{{program}}" "$@"
        """;

    private static async Task RunAsync(string[] command, CancellationToken cancellationToken)
    {
        List<string> errors = [];
        if (await Child.RunAsync(command[0], command[1..], null, errors.Add, cancellationToken) != ExitCodes.Done)
            throw new IOException($"{command[0]} failed: {string.Join(' ', errors.TakeLast(3))}");
    }
}
