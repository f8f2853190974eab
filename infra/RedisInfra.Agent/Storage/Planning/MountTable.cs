namespace RedisInfra.Agent.Storage.Planning;

/// <summary>Reads the list of a process's mounts, in the format of fstab(5). Pure.</summary>
public static class MountTable
{
    /// <summary>Where Linux shows the list.</summary>
    public const string File = "/proc/self/mounts";

    /// <summary>The file systems that only one machine can mount at a time.</summary>
    private static readonly string[] s_local = ["btrfs", "ext2", "ext3", "ext4", "overlay", "tmpfs", "xfs", "zfs"];

    /// <summary>Whether a process on another machine may write to the file system that is mounted at a path.</summary>
    public static bool IsShared(string table, string path)
    {
        // A later mount hides an earlier one.
        var mount = table.Split('\n').Select(line => line.Split(' '))
            .LastOrDefault(fields => fields.Length > 2 && fields[1] == path);
        return mount is not null && !s_local.Contains(mount[2]);
    }
}
