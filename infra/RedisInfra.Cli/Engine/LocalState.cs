namespace RedisInfra.Cli.Engine;

/// <summary>A Pulumi state in a folder of this machine.</summary>
internal static class LocalState
{
    public const string Scheme = "file://";

    /// <summary>The folder that "~" stands for.</summary>
    public static string UserFolder => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    /// <summary>What follows the scheme in the URL of a backend; null if the backend isn't a folder.</summary>
    public static string? PathIn(string? backend) =>
        backend?.StartsWith(Scheme, StringComparison.Ordinal) is true ? backend[Scheme.Length..] : null;

    /// <summary>Where Pulumi keeps the stacks of the state in this folder.</summary>
    public static DirectoryInfo StacksIn(string folder) => new(Path.Combine(folder, ".pulumi", "stacks"));

    /// <summary>
    /// Pulumi replaces a state file atomically, but rewrites the ".attrs" file beside it in place. A kill can leave
    /// that file empty, and every later command then fails with "failed to load checkpoint: EOF". The file only holds
    /// a content type and a checksum, and Pulumi works without it.
    /// </summary>
    /// <param name="backend">The URL of the backend. Other backends than a folder are left alone.</param>
    public static void DeleteEmptyAttributeFiles(string? backend)
    {
        if (PathIn(backend) is not { } path)
            return;

        var folder = path.Split('?')[0];
        if (folder.StartsWith('~'))
            folder = UserFolder + folder[1..];
        var stacks = StacksIn(folder);
        if (!stacks.Exists)
            return;

        var files = stacks.GetFiles("*.attrs", new EnumerationOptions { RecurseSubdirectories = true });
        foreach (var file in files.Where(file => file is { Exists: true, Length: 0 }))
            file.Delete();
    }
}
