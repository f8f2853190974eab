using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisStorage"/>.</summary>
internal static class StorageRules
{
    public const int MinMebibytes = 16;

    /// <param name="prefix">The text before the names of the storage's arguments, such as "Storage.".</param>
    /// <param name="storage">The storage.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void Check(string prefix, RedisStorage storage, Violations violations)
    {
        var size = storage is RedisStorage.Ephemeral ? "SizeLimit" : "Size";
        ValueRules.Size($"{prefix}{size}", "a volume", MinMebibytes, VolumeBuilder.SizeOf(storage), violations);
        if (storage is not RedisStorage.Nfs nfs)
            return;
        if (nfs is { PvcName: not null, ExportPerMember: true })
            violations.AddConflict($"{prefix}PvcName", $"`{prefix}ExportPerMember` is set", "A PVC has one export.");
        violations.Check(nfs.Server, server => CheckServer(prefix, server, violations));
        violations.Check(nfs.Path, path => CheckPath(prefix, path, violations));
        violations.Check(nfs.MountOptions, options =>
        {
            foreach (var option in options)
                CheckOption(prefix, option, violations);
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

    private static void CheckServer(string prefix, string server, Violations violations)
    {
        if (string.IsNullOrWhiteSpace(server))
        {
            violations.AddMissing(
                $"{prefix}Server", "The volumes need an NFS server.", "Set its host name or address.");
        }
        else if (!IsServer(server))
        {
            violations.AddMalformed(
                $"{prefix}Server", server, "a host name or an address",
                $"Put the exported folder into `{prefix}Path`.");
        }
    }

    private static void CheckPath(string prefix, string path, Violations violations)
    {
        if (!path.StartsWith('/'))
        {
            violations.AddMalformed($"{prefix}Path", path, "an absolute path", "Start the path with a slash.");
        }
        else if (!IsPath(path))
        {
            violations.AddMalformed(
                $"{prefix}Path", path, "a plain path",
                "Write the path as the server exports it, without \"..\", outer spaces or invisible characters.");
        }
    }

    private static void CheckOption(string prefix, string option, Violations violations)
    {
        var argument = $"{prefix}MountOptions";
        if (IsSoft(option))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument,
                $"The option \"{option}\" isn't safe.",
                cause: "If the NFS server is slow for a minute, such a mount loses writes that Redis has "
                    + "acknowledged.",
                remedy: "Use the option hard, which waits for the NFS server.");
        }
        else if (option == "ro")
        {
            violations.AddMalformed(
                argument, option, "allowed", "Remove this option, because the server must write to its volume.");
        }
        else if (!IsOption(option))
        {
            violations.AddMalformed(argument, option, "a single option", "Write each option as a separate item.");
        }
    }
}
