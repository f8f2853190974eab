namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Explains the kubelet's messages about failed mounts. These messages only have the mount command and its raw output.
/// Pure.
/// </summary>
internal static class MountFailure
{
    /// <summary>Messages of mount.nfs and of the lab's client, with their meaning. The first match counts.</summary>
    private static readonly (string[] Output, string Means)[] s_meanings =
    [
        (["bad option; for several filesystems", "need a /sbin/mount.<type> helper", "unknown filesystem type 'nfs"],
            "the node has no NFS client (install nfs-common or nfs-utils there)"),
        (["access denied by server", "MNT3ERR_ACCES", "MNT3ERR_PERM", "Operation not permitted", "Permission denied"],
            "the NFS server has no such export, or doesn't allow this node to use it"),
        (["No such file or directory", "MNT3ERR_NOENT", "NFS3ERR_NOENT", "MNT3ERR_NOTDIR", "NFS4ERR_NOENT"],
            "the NFS server has no such export or folder"),
        (["Failed to resolve server", "Name or service not known", "Invalid address", "Can not resolve"],
            "the NFS server's name can't be resolved (nodes ask their own DNS, not the cluster's)"),
        (["Connection refused", "Connection timed out", "No route to host", "Network is unreachable",
            "Host is down", "ECONNREFUSED", "nfs_service failed"],
            "the NFS server doesn't answer"),
        (["Protocol not supported", "requested NFS version or transport protocol is not supported"],
            "the NFS server doesn't support the requested version (mount options nfsvers or vers)"),
        (["Stale file handle"], "the NFS server's export was replaced while it was in use (mount it again)"),
        (["an incorrect mount option was specified", "invalid option"],
            "the node's NFS client doesn't know a mount option"),
    ];

    /// <summary>The meaning; null when it isn't known.</summary>
    public static string? MeaningOf(string output)
    {
        if (!IsNfs(output))
            return null;
        foreach (var (fragments, meaning) in s_meanings)
        {
            if (fragments.Any(fragment => output.Contains(fragment, StringComparison.OrdinalIgnoreCase)))
                return meaning;
        }

        return null;
    }

    /// <summary>"SERVER:/PATH" of the mount; null when the message doesn't have it.</summary>
    public static string? SourceOf(string output) => IsNfs(output)
        ? output.Split([' ', '\n', '\t'], StringSplitOptions.RemoveEmptyEntries)
            .FirstOrDefault(word => word.Contains(":/", StringComparison.Ordinal)
                && !word.Contains("://", StringComparison.Ordinal) && !word.StartsWith('/'))
        : null;

    /// <summary>The message on one line. Of a long message, only the end is kept, because it has the reason.</summary>
    public static string Quote(string message)
    {
        var line = KubeErrors.OneLine(message);
        var output = message.IndexOf("Output:", StringComparison.Ordinal);
        return line.EndsWith('…') && output >= 0 ? $"… {KubeErrors.OneLine(message[output..])}" : line;
    }

    /// <summary>The export, the meaning and the kubelet's words; null when the meaning isn't known.</summary>
    public static string? Explain(string message) => MeaningOf(message) is { } meaning
        ? $"{SourceOf(message) ?? "NFS"}: {meaning}. The kubelet said: {Quote(message)}"
        : null;

    /// <summary>The kubelet prints the command: "Mounting arguments: -t nfs -o hard nfs.example:/export …".</summary>
    private static bool IsNfs(string output) => output.Contains("-t nfs", StringComparison.Ordinal);
}
