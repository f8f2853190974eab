using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Storage;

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
