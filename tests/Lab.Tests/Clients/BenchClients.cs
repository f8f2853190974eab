using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace Lab.Tests.Clients;

/// <summary>A program in tests/Applications with one client library.</summary>
/// <param name="Name">The library in the table.</param>
/// <param name="Command">The command, without the mode.</param>
/// <param name="Modes">The ways in which the library can connect.</param>
internal sealed record BenchClient(string Name, string[] Command, string[] Modes);

/// <summary>Installs the benchmark's clients in the lab's folder. Debian has no current go-redis or Jedis.</summary>
internal static class BenchClients
{
    private const string BullMq = "bullmq@6.9.14";
    private const string Celery = "5.6.3";

    /// <summary>The newest, and the version that Microsoft's cache package brings.</summary>
    private static readonly string[] s_stackExchangeVersions = ["3.6.0", "2.7.27"];

    private static readonly string[] s_allModes = ["one", "cluster", "sentinels", "twemproxy"];
    private static readonly string s_home = Path.Combine(LabScripts.Home, "bench-clients");
    private static readonly string s_python = $"{s_home}/celery@{Celery}+redis-py@{ClientLibraries.RedisPy}";

    public static string Sources => Path.Combine(Repository.Root, "tests", "Applications");

    /// <summary>The command that prints the lists of writers. The mode and the lists follow it.</summary>
    public static string[] Dump => [$"{s_python}/bin/python", "-B", $"{Sources}/app.py", "dump"];

    public static async Task<List<BenchClient>> InstallAsync()
    {
        string[] npm = SearchPath.Has("npm") ? [] : ["npm"];
        Assert.Equal(0, await LabScripts.RunAsync("packages.sh", ["php-cli", "php-redis", .. npm], null, default));
        List<BenchClient> clients = [];
        foreach (var version in s_stackExchangeVersions)
        {
            var program = await BuildAsync(version, await File.ReadAllTextAsync($"{Sources}/app.cs"), version);
            clients.Add(new($"StackExchange.Redis {version[..3]}", ["dotnet", program], s_allModes));
        }

        var script = await InstallNodeAsync();
        string[] packages = [$"celery={Celery}", $"redis-py={ClientLibraries.RedisPy}"];
        string[] create = ["micromamba", "create", "-y", "-q", "-p", s_python, "-c", "conda-forge", .. packages];
        await ClientLibraries.InstallAsync(s_python, [create], default);
        return
        [
            .. clients,
            new("ioredis", ["node", script, "ioredis"], s_allModes),
            new("BullMQ", ["node", script, "BullMQ"], ["one", "cluster"]),
            new("node-redis", ["node", script, "node-redis"], s_allModes),
            new("redis-py", [$"{s_python}/bin/python", "-B", $"{Sources}/app.py"], s_allModes),
            new("Celery", [$"{s_python}/bin/python", "-B", $"{Sources}/jobs.py"], ["one"]),
            new("phpredis", ["php", $"{Sources}/app.php"], ["one", "cluster", "twemproxy"]),
        ];
    }

    /// <returns>The script, which has to be beside its packages.</returns>
    private static async Task<string> InstallNodeAsync()
    {
        string[] packages = [ClientLibraries.Ioredis, ClientLibraries.NodeRedis, BullMq];
        var folder = Path.Combine(s_home, string.Join('+', packages));
        await ClientLibraries.InstallAsync(
            folder, [["npm", "install", "--ignore-scripts", "--prefix", folder, .. packages]], default);
        File.Copy($"{Sources}/app.mjs", $"{folder}/app.mjs", overwrite: true);
        return $"{folder}/app.mjs";
    }

    /// <summary>Builds a program with StackExchange.Redis, by default the newest, and returns its file.</summary>
    public static async Task<string> BuildAsync(string name, string source, string? version = null)
    {
        var folder = Directory.CreateDirectory($"{s_home}/StackExchange.Redis-{name}").FullName;
        var package = $"StackExchange.Redis@{version ?? s_stackExchangeVersions[0]}";
        await File.WriteAllTextAsync($"{folder}/app.cs", $"#:package {package}\n#:property PublishAot=false\n{source}");
        List<string> lines = [];
        string[] build = ["build", $"{folder}/app.cs", "--output", $"{folder}/bin", "--disable-build-servers"];
        Assert.True(await Child.RunAsync("dotnet", build, lines.Add, default) == 0, string.Join('\n', lines));
        return $"{folder}/bin/app.dll";
    }
}
