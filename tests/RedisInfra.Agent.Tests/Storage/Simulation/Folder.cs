using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>The folders of one member on the export, and what only the simulation knows about them.</summary>
internal sealed class Folder(World world)
{
    public const string Log = "/log";

    public MemoryFiles Files { get; } = new(world);

    /// <summary>The <see cref="Oracle.Era"/> in which our server last wrote here; null for other data.</summary>
    public int? Era { get; set; }

    /// <summary>The keys that were deleted with the files, and whose loss the person hasn't accepted yet.</summary>
    public List<string> DeletedKeys { get; } = [];

    /// <summary>The server that has last started on these folders.</summary>
    public SimulatedPod? Writer { get; set; }

    public void Empty()
    {
        Files.DeleteFolder(PodLayout.DataFolder, recursive: true);
        Files.DeleteFolder(Log, recursive: true);
        Era = null;
    }
}
