using System.Collections.Immutable;

namespace RedisInfra.Contract.Storage;

/// <summary>An NFS export that a deployment uses.</summary>
/// <param name="Argument">The component's argument with the export, for messages.</param>
/// <param name="Server">The NFS server.</param>
/// <param name="Path">The folder that contains the members' folders.</param>
/// <param name="Size">The size of its PersistentVolumes.</param>
public sealed record DeclaredExport(string Argument, string Server, string Path, string Size)
{
    /// <summary>Whether each member mounts its own folder, instead of <see cref="Path"/>.</summary>
    public bool IsPerMember { get; init; }

    /// <summary>The mount options of its PersistentVolumes.</summary>
    public ImmutableArray<string> MountOptions { get; init; } = [];

    /// <summary>The names of the members' folders; none for an export with backups.</summary>
    public ImmutableArray<string> Folders { get; init; } = [];

    /// <summary>The path of a folder on the NFS server; "" stands for the export itself.</summary>
    public string PathOf(string folder) => folder == "" ? Path : $"{Path.TrimEnd('/')}/{folder}";

    /// <summary>A folder in messages: "server:/path/folder".</summary>
    public string LocationOf(string folder) => $"{Server}:{PathOf(folder)}";

    internal bool IsMountedLike(DeclaredExport other) =>
        (Argument, Server, Path, IsPerMember) == (other.Argument, other.Server, other.Path, other.IsPerMember)
        && MountOptions.SequenceEqual(other.MountOptions);
}
