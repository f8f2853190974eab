namespace RedisInfra.Cli.Common;

/// <summary>The dotnet executable that runs this process, so that dotnet needn't be on the PATH.</summary>
internal static class DotNet
{
    public static string Program { get; } =
        Environment.ProcessPath is { } path && Path.GetFileNameWithoutExtension(path) == "dotnet" ? path : "dotnet";
}
