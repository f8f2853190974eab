using System.Diagnostics;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Tests;

namespace RedisInfra.Bench;

/// <summary>A build of Redis or Valkey, and how tests and benchmarks run its programs.</summary>
/// <param name="Name">One of <see cref="TestServers"/>.</param>
public sealed record ServerBuild(string Name)
{
    /// <summary>What is on the PATH.</summary>
    public static ServerBuild System { get; } = new(TestServers.System);

    /// <summary>The full path of the server.</summary>
    public string ServerProgram => PathOf("redis-server");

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

    /// <summary>The command that starts a server.</summary>
    public ProcessStartInfo Server(IEnumerable<string> arguments) => new(ServerProgram, arguments);

    /// <summary>The command that runs redis-cli or valkey-cli.</summary>
    public ProcessStartInfo Cli(IEnumerable<string> arguments) => new(PathOf("redis-cli"), arguments);

    private static DiagnosticException Missing(string text, string remedy) =>
        new(CommandLineErrors.ProgramMissing.At("server", text, remedy: remedy));
}
