using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Storage;

/// <summary>What the agent in a test pod has to try on NFS exports.</summary>
/// <param name="Owner">The deployment.</param>
/// <param name="Exports">The exports. Each is mounted at <see cref="MountOf"/>, or folder by folder below it.</param>
public sealed record ExportTrial(FolderOwner Owner, IReadOnlyList<DeclaredExport> Exports) : IDocument
{
    /// <summary>The folder of the test pod that has the members' folders of the export with this index.</summary>
    public static string MountOf(int export) => $"/exports/{export}";
}

/// <summary>
/// The result of an <see cref="ExportTrial"/>. It is the termination message of the test pod, which Kubernetes limits
/// to 4 KiB.
/// </summary>
/// <param name="Faults">The first few folders that can't be written, each with the reason.</param>
/// <param name="FaultCount">The number of all such folders.</param>
/// <param name="Folders">
/// The locations of the folders that the deployment already has on the exports, as ranges: "nfs:/x/a-{0..9}".
/// </param>
public sealed record ExportFindings(IReadOnlyList<string> Faults, int FaultCount, IReadOnlyList<string> Folders)
    : IDocument
{
    /// <summary>The folders with the names of its members that have the files of somebody else, as ranges.</summary>
    public IReadOnlyList<string> ForeignFolders { get; init; } = [];
}
