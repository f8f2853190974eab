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
