using System.CommandLine;

namespace RedisInfra.Cli.Common;

/// <summary>The folder of Pulumi.yaml and the stack files.</summary>
internal static class ProjectFolder
{
    /// <summary>Like Pulumi's option, allowed before and after the verb.</summary>
    public static Option<string?> Option { get; } = new("--cwd", "-C")
    {
        Description = "The folder of Pulumi.yaml and the stack files. Default: the current folder or the nearest one "
            + "above it that has a Pulumi.yaml; for ./redisinfra of a clone, else that clone.",
        Recursive = true,
    };

    public static string Read(ParseResult parsed)
    {
        if (parsed.GetValue(Option) is { } folder)
            return Path.GetFullPath(folder);

        var nearestProject = Repository.FindAbove(Environment.CurrentDirectory, "Pulumi.yaml");
        return nearestProject ?? Repository.Clone ?? Environment.CurrentDirectory;
    }
}
