using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Harness;

/// <summary>Runs programs as users do: as processes of their own.</summary>
internal static class CommandLine
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(10);

    /// <summary>The beginning of a command that runs <c>redisinfra</c>.</summary>
    public static string[] RedisInfra { get; } = [Path.Combine(Repository.Root, "redisinfra")];

    /// <summary>Runs a command in a folder. Variables may come before it, as NAME=VALUE.</summary>
    public static Task<(int Exit, string Output)> RunAsync(string folder, params string[] command) =>
        RunAsync(s_limit, folder, command);

    /// <summary>The same, for a command that needs a time limit of its own.</summary>
    public static async Task<(int Exit, string Output)> RunAsync(TimeSpan limit, string folder, params string[] command)
    {
        using var deadline = new CancellationTokenSource(limit);
        var lines = new List<string>();
        const string InFolder = """cd "$0" && exec env "$@" """;
        var sdk = $"{PulumiSdk.Variable}={PulumiSdk.Current.Name}";
        var exit = await Child.RunAsync("sh", ["-c", InFolder, folder, sdk, .. command], lines.Add, deadline.Token);
        return (exit, string.Join('\n', lines));
    }
}
