using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Tests;

/// <summary>Clients of other languages. The first test that needs one installs it in the lab's folder.</summary>
internal static class ClientLibraries
{
    public const string Ioredis = "ioredis@6.2.0", NodeRedis = "redis@6.4.0", RedisPy = "7.4.0";

    private static readonly SemaphoreSlim s_one = new(1);

    /// <summary>The folder with node_modules, which has ioredis and node-redis.</summary>
    public static async Task<string> NodeAsync(CancellationToken cancellationToken)
    {
        if (!SearchPath.Has("npm"))
            Assert.Equal(0, await LabScripts.RunAsync("packages.sh", ["npm"], null, cancellationToken));
        var folder = Path.Combine(LabScripts.Home, $"{Ioredis}+{NodeRedis}");
        await InstallAsync(
            folder, [["npm", "install", "--ignore-scripts", "--prefix", folder, Ioredis, NodeRedis]],
            cancellationToken);
        return folder;
    }

    /// <summary>A Python that has redis-py: from conda-forge, or without micromamba from pip.</summary>
    public static async Task<string> PythonAsync(CancellationToken cancellationToken)
    {
        var folder = Path.Combine(LabScripts.Home, $"redis-py@{RedisPy}");
        string[][] commands = SearchPath.Has("micromamba")
            ? [["micromamba", "create", "-y", "-q", "-p", folder, "-c", "conda-forge", $"redis-py={RedisPy}"]]
            : [["python3", "-m", "venv", folder], [$"{folder}/bin/pip", "install", $"redis=={RedisPy}"]];
        await InstallAsync(folder, commands, cancellationToken);
        return $"{folder}/bin/python";
    }

    /// <summary>Runs the commands, unless they have filled the folder before.</summary>
    public static async Task InstallAsync(string folder, string[][] commands, CancellationToken cancellationToken)
    {
        var whole = Path.Combine(folder, "whole");
        await s_one.WaitAsync(cancellationToken);
        try
        {
            if (File.Exists(whole))
                return;
            if (Directory.Exists(folder))
                Directory.Delete(folder, recursive: true);
            foreach (var command in commands)
            {
                var lines = new List<string>();
                if (await Child.RunAsync(command[0], command[1..], lines.Add, cancellationToken) != 0)
                    throw new SurroundingsException($"{command[0]} failed: {string.Join('\n', lines)}");
            }

            await File.WriteAllTextAsync(whole, "", cancellationToken);
        }
        finally
        {
            s_one.Release();
        }
    }
}
