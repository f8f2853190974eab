using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Runner.Testing;

/// <summary>Gets programs from apt or Homebrew, which verify their checksums. Neither way needs root.</summary>
internal static class SystemPackages
{
    /// <summary>The same tool, which can also come from these Debian packages or the formula of its name.</summary>
    public static Tool OrFromSystem(this Tool tool, params string[] debs) =>
        tool with { FromSystem = (folder, deadline) => InstallAsync(tool, debs, folder, deadline) };

    private static Task InstallAsync(Tool tool, string[] debs, string folder, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory($"{folder}/bin");
        if (SearchPath.Has("apt-get"))
            return UnpackFromAptAsync(tool, debs, folder, cancellationToken);
        if (SearchPath.Has("brew"))
            return LinkFromHomebrewAsync(tool, folder, cancellationToken);
        throw new IOException("neither apt-get nor brew is on the PATH");
    }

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

    private static async Task LinkFromHomebrewAsync(Tool tool, string folder, CancellationToken cancellationToken)
    {
        await RunAsync(["brew", "install", tool.Name], cancellationToken);
        var prefix = await RunAsync(["brew", "--prefix", tool.Name], cancellationToken);
        foreach (var program in tool.Programs)
            File.CreateSymbolicLink($"{folder}/bin/{program}", $"{prefix}/bin/{program}");
    }

    /// <returns>The standard output.</returns>
    private static async Task<string> RunAsync(string[] command, CancellationToken cancellationToken)
    {
        List<string> output = [], errors = [];
        if (await Child.RunAsync(command[0], command[1..], output.Add, errors.Add, cancellationToken) != ExitCodes.Done)
            throw new IOException($"{command[0]} failed: {string.Join(' ', errors.TakeLast(3))}");
        return string.Join('\n', output);
    }
}
