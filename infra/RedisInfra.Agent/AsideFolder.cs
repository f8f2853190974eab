using System.Globalization;

namespace RedisInfra.Agent;

/// <summary>A subfolder named PURPOSE-DATE, for files that a server must not load and that nobody may delete.</summary>
internal static class AsideFolder
{
    /// <returns>The path of the new subfolder.</returns>
    public static string Create(string parent, string purpose)
    {
        var time = TimeProvider.System.GetUtcNow().ToString("yyyyMMdd-HHmmss-fff", CultureInfo.InvariantCulture);
        return Directory.CreateDirectory($"{parent}/{purpose}-{time}").FullName;
    }

    /// <summary>Moves files and folders into a new subfolder, in the given order.</summary>
    /// <returns>The path of the new subfolder.</returns>
    public static string Move(string parent, string purpose, params IReadOnlyList<string> paths)
    {
        var folder = Create(parent, purpose);
        foreach (var path in paths.Where(Path.Exists))
            Directory.Move(path, $"{folder}/{Path.GetFileName(path)}");
        return folder;
    }
}
