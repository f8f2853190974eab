using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace Kubernetes.Tests.Clients;

/// <summary>A program in tests/Applications with one client library.</summary>
/// <param name="Name">The library in the table.</param>
/// <param name="Command">The command, without the mode.</param>
/// <param name="Modes">The ways in which the library can connect.</param>
internal sealed record BenchClient(string Name, string[] Command, string[] Modes);

/// <summary>Installs the benchmark's clients in the lab's folder. Debian has no current go-redis or Jedis.</summary>
internal static class BenchClients
{
    private const string BullMq = "bullmq@6.9.0";
    private const string Celery = "5.6.3";

    /// <summary>The newest, and the version that Microsoft's cache package brings.</summary>
    private static readonly string[] s_stackExchangeVersions = ["3.4.35", "2.7.27"];

    private static readonly string[] s_allModes = ["one", "cluster", "sentinels", "twemproxy"];
    private static readonly string s_sources = Path.Combine(Repository.Root, "tests", "Applications");
    private static readonly string s_home = Path.Combine(LabScripts.Home, "bench-clients");
    private static readonly string s_python = $"{s_home}/celery@{Celery}+redis-py@{ClientLibraries.RedisPy}";

    /// <summary>The command that prints the lists of writers. The mode and the lists follow it.</summary>
    public static string[] Dump => [$"{s_python}/bin/python", "-B", $"{s_sources}/app.py", "dump"];

    public static async Task<List<BenchClient>> InstallAsync()
    {
        string[] npm = SearchPath.Has("npm") ? [] : ["npm"];
        Assert.Equal(0, await LabScripts.RunAsync("packages.sh", ["php-cli", "php-redis", .. npm], null, default));
        List<BenchClient> clients = [];
        foreach (var version in s_stackExchangeVersions)
            clients.Add(new($"StackExchange.Redis {version[..3]}", ["dotnet", await BuildAsync(version)], s_allModes));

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
            new("redis-py", [$"{s_python}/bin/python", "-B", $"{s_sources}/app.py"], s_allModes),
            new("Celery", [$"{s_python}/bin/python", "-B", $"{s_sources}/jobs.py"], ["one"]),
            new("phpredis", ["php", $"{s_sources}/app.php"], ["one", "cluster", "twemproxy"]),
        ];
    }

    /// <returns>The script, which has to be beside its packages.</returns>
    private static async Task<string> InstallNodeAsync()
    {
        string[] packages = [ClientLibraries.Ioredis, ClientLibraries.NodeRedis, BullMq];
        var folder = Path.Combine(s_home, string.Join('+', packages));
        await ClientLibraries.InstallAsync(
            folder, [["npm", "install", "--ignore-scripts", "--prefix", folder, .. packages]], default);
        File.Copy($"{s_sources}/app.mjs", $"{folder}/app.mjs", overwrite: true);
        return $"{folder}/app.mjs";
    }

    private static async Task<string> BuildAsync(string version)
    {
        var folder = Directory.CreateDirectory($"{s_home}/StackExchange.Redis-{version}").FullName;
        var header = $"#:package StackExchange.Redis@{version}\n#:property PublishAot=false\n";
        await File.WriteAllTextAsync($"{folder}/app.cs", header + await File.ReadAllTextAsync($"{s_sources}/app.cs"));
        List<string> lines = [];
        string[] build = ["build", $"{folder}/app.cs", "--output", $"{folder}/bin", "--disable-build-servers"];
        Assert.True(await Child.RunAsync("dotnet", build, lines.Add, default) == 0, string.Join('\n', lines));
        return $"{folder}/bin/app.dll";
    }
}
