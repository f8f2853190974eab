using System.CommandLine;
using RedisInfra.Tests;

namespace RedisInfra.Bench.Commands;

/// <summary>What benches that move keys between servers let one choose.</summary>
internal sealed class ServerBenchOptions
{
    private static readonly string[] s_builds =
        [TestServers.System, .. TestServers.Pinned.Except([TestServers.Redis62])];

    private static readonly string[] s_loads = ["both", "on", "off"];

    /// <param name="servers">What is started, for the help text.</param>
    public ServerBenchOptions(string servers)
    {
        Server = new Option<string>("--server")
        {
            Description = $"{servers}: what is on the PATH, or a version that micromamba installs.",
            DefaultValueFactory = _ => s_builds[0],
        };
        Server.AcceptOnlyFromAmong(s_builds);
        Load.AcceptOnlyFromAmong(s_loads);
    }

    public Option<string> Server { get; }

    public Option<string> Load { get; } = new("--load")
    {
        Description = "Without clients, with them, or both.",
        DefaultValueFactory = _ => s_loads[0],
    };

    /// <summary>Installs the chosen build if necessary.</summary>
    public async Task<ServerBuild> GetBuildAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var build = new ServerBuild(parsed.GetRequiredValue(Server));
        await build.InstallAsync(cancellationToken);
        return build;
    }

    public bool WithLoad(ParseResult parsed) => parsed.GetValue(Load) != "off";

    public bool WithoutLoad(ParseResult parsed) => parsed.GetValue(Load) != "on";
}
