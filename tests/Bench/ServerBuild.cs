using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Tests;

namespace RedisInfra.Bench;

/// <summary>A build of Redis or Valkey, and how tests and benchmarks run its programs.</summary>
/// <param name="Name">One of <see cref="TestServers"/>.</param>
public sealed partial record ServerBuild(string Name)
{
    private static readonly ConcurrentDictionary<string, string[]> s_busArguments = new();

    /// <summary>What is on the PATH.</summary>
    public static ServerBuild System { get; } = new(TestServers.System);

    /// <summary>The full path of the server. Use <see cref="Server"/>, unless an agent configures the server.</summary>
    public string ServerProgram { get => field ?? PathOf("redis-server"); init; }

    /// <summary>The full path of one of its programs, by the name that it has in Redis.</summary>
    public string PathOf(string program) => Name == TestServers.System
        ? SearchPath.Find(Environment.GetEnvironmentVariable("PATH"), program)
            ?? throw Missing($"{program} isn't on the PATH.", "Install Redis, without starting its service.")
        : TestServers.PathOf(Name, program);

    /// <summary>Installs a pinned version, unless it is there.</summary>
    /// <exception cref="DiagnosticException">RI6063: it couldn't be installed.</exception>
    public async Task InstallAsync(CancellationToken cancellationToken)
    {
        if (Name != TestServers.System && await TestServers.TryInstallAsync(Name, cancellationToken) is { } failure)
            throw Missing(failure, "Install micromamba, and check that it reaches conda-forge.");
    }

    /// <summary>The command that starts a server, with what its version needs for a cluster without TLS.</summary>
    public ProcessStartInfo Server(IEnumerable<string> arguments) =>
        new(ServerProgram, [.. arguments, .. s_busArguments.GetOrAdd(ServerProgram, FindBusArguments)]);

    /// <summary>The command that runs redis-cli or valkey-cli.</summary>
    public ProcessStartInfo Cli(IEnumerable<string> arguments) => new(PathOf("redis-cli"), arguments);

    /// <summary>Asks for the version, because the program on the PATH may be a script that starts the server.</summary>
    private static string[] FindBusArguments(string program)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, ["--version"]) { RedirectStandardOutput = true })!;
        var redis = RedisVersion().Match(process.StandardOutput.ReadToEnd());
        return redis.Success ? BackupPod.PlainBusArguments($"redis:{redis.Groups["version"].Value}") : [];
    }

    private static DiagnosticException Missing(string text, string remedy) =>
        new(CommandLineErrors.ProgramMissing.At("server", text, remedy: remedy));

    [GeneratedRegex(@"^Redis server v=(?<version>\S+)")]
    private static partial Regex RedisVersion();
}
