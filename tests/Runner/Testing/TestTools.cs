using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Runner.Testing;

/// <summary>The programs that tests expect on the PATH.</summary>
internal static class TestTools
{
    public static Tool Redis { get; } = new Tool("redis", new(8, 8, 0))
    {
        Programs = ["redis-server", "redis-cli", "redis-benchmark", "redis-check-rdb"],
        Packages = ["redis-server"],
        Oldest = new(7, 0),
        VersionArgument = "--version",
    }.OrFromSystem("redis-server", "redis-tools");

    public static Tool ShellCheck { get; } = new Tool("shellcheck", new(0, 9, 0))
    {
        Programs = ["shellcheck"],
        Packages = ["shellcheck"],
        VersionArgument = "--version",
    }.OrFromSystem("shellcheck");

    public static Tool Promtool { get; } = new Tool("prometheus", new(2, 34, 0))
    {
        Programs = ["promtool"],
        Packages = ["prometheus"],
        VersionArgument = "--version",
    }.OrFromSystem("prometheus");

    /// <summary>A tool of its own, because conda-forge's package has the server, but no promtool.</summary>
    public static Tool Prometheus { get; } = new Tool("prometheus-server", new(2, 34, 0))
    {
        Programs = ["prometheus"],
        Packages = ["prometheus"],
        VersionArgument = "--version",
    }.OrFromSystem("prometheus");
}
