namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisStorage"/>.</summary>
internal static class StorageRules
{
    /// <param name="prefix">The text before "Storage" in the argument's name.</param>
    /// <param name="storage">The storage.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Check(string prefix, RedisStorage storage, Violations found)
    {
        found.Check(VolumeBuilder.SizeOf(storage), size =>
        {
            if (size.CompareTo(Quantity.Mebibytes(16)) < 0)
            {
                found.Add(
                    "RI2017", $"{prefix}Storage.Size = {size}", "the data needs at least 16Mi",
                    "Set it to a size such as 8Gi");
            }
        });
        ChoicesAttribute.Check<RedisStorage.Claims>(
            $"{prefix}Storage.RetentionPolicy", (storage as RedisStorage.Claims)?.RetentionPolicy, found);
        if (storage is not RedisStorage.Nfs nfs)
            return;
        found.Check(nfs.Server, server => CheckServer(prefix, server, found));
        found.Check(nfs.Path, path => CheckPath(prefix, path, found));
        found.Check(nfs.MountOptions, options =>
        {
            foreach (var option in options)
                CheckOption(prefix, option, found);
        });
    }

    /// <summary>
    /// Whether the option can lose writes without an error: a call that isn't answered in time fails, and the written
    /// data is dropped (nfs(5), "soft").
    /// </summary>
    public static bool IsSoft(string option) => option is "soft" or "softerr";

    /// <summary>Whether the text is a single option of mount.nfs.</summary>
    public static bool IsOption(string option) =>
        option.Length > 0 && !option.Any(c => c == ',' || char.IsWhiteSpace(c) || char.IsControl(c));

    /// <summary>Whether the text is only a host name or an address.</summary>
    public static bool IsServer(string server) =>
        !server.Contains('/', StringComparison.Ordinal) && !server.Any(c => char.IsWhiteSpace(c) || char.IsControl(c));

    /// <summary>Whether the path is unambiguous.</summary>
    public static bool IsPath(string path) =>
        !path.Split('/').Contains("..") && !path.Any(char.IsControl) && path.Trim() == path;

    private static void CheckServer(string prefix, string server, Violations found)
    {
        if (string.IsNullOrWhiteSpace(server))
        {
            found.Add(
                "RI2021", $"{prefix}Storage.Server is empty", "the volumes need a server",
                "Give its host name or address");
        }
        else if (!IsServer(server))
        {
            found.Add(
                "RI2601", $"{prefix}Storage.Server = \"{server}\"", "it must be only a host name or an address",
                $"Put the exported folder into {prefix}Storage.Path");
        }
    }

    private static void CheckPath(string prefix, string path, Violations found)
    {
        if (!path.StartsWith('/'))
        {
            found.Add(
                "RI2022", $"{prefix}Storage.Path = \"{path}\"", "it must be an absolute path",
                "Start it with a slash");
        }
        else if (!IsPath(path))
        {
            found.Add(
                "RI2602", $"{prefix}Storage.Path = \"{path}\"",
                "it must not contain \"..\", outer spaces or invisible characters, which hide the real path",
                "Write the path as the server exports it");
        }
    }

    private static void CheckOption(string prefix, string option, Violations found)
    {
        if (IsSoft(option))
        {
            found.Add(
                "RI2603", $"{prefix}Storage.MountOptions has \"{option}\"",
                "it loses writes that Redis has acknowledged when the server is slow for a minute",
                "Use hard, which waits for the server");
        }
        else if (option == "ro")
        {
            found.Add(
                "RI2604", $"{prefix}Storage.MountOptions has \"ro\"", "Redis must write to the volume",
                "Remove it");
        }
        else if (!IsOption(option))
        {
            found.Add(
                "RI2605", $"{prefix}Storage.MountOptions has \"{option}\"", "an option is a single word",
                "Write each option of mount.nfs as a separate item");
        }
    }
}
