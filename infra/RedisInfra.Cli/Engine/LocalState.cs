namespace RedisInfra.Cli.Engine;

/// <summary>A Pulumi state in a folder of this machine.</summary>
internal static class LocalState
{
    public const string Scheme = "file://";

    /// <summary>
    /// Pulumi replaces a state file atomically, but rewrites the ".attrs" file beside it in place. A kill can leave
    /// that file empty, and every later command then fails with "failed to load checkpoint: EOF". The file only holds
    /// a content type and a checksum, and Pulumi works without it.
    /// </summary>
    /// <param name="backend">The URL of the backend. Other backends than a folder are left alone.</param>
    public static void DeleteEmptyAttributeFiles(string? backend)
    {
        if (backend?.StartsWith(Scheme, StringComparison.Ordinal) is not true)
            return;

        var folder = backend[Scheme.Length..].Split('?')[0];
        if (folder.StartsWith('~'))
            folder = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) + folder[1..];
        var stacks = new DirectoryInfo(Path.Combine(folder, ".pulumi", "stacks"));
        if (!stacks.Exists)
            return;

        var files = stacks.GetFiles("*.attrs", new EnumerationOptions { RecurseSubdirectories = true });
        foreach (var file in files.Where(file => file is { Exists: true, Length: 0 }))
            file.Delete();
    }
}
