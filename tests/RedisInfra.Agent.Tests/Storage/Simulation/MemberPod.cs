using System.Collections.Immutable;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>The pod of a server that keeps its data in folders on the export.</summary>
internal abstract class MemberPod : ManagedPod
{
    protected MemberPod(Deployment deployment, int ordinal, ServerKind kind)
        : base(deployment, $"{Deployment.Name}-{ordinal}", kind)
    {
        Ordinal = ordinal;
        Folder = World.FolderOf(ordinal);
        Files.Export = Folder.Files;
    }

    public static ImmutableSortedDictionary<string, int> NoKeys { get; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);

    public int Ordinal { get; }

    public Folder Folder { get; }

    /// <summary>The keys that the running server has.</summary>
    public abstract ImmutableSortedDictionary<string, int> Keys { get; }

    /// <summary>The keys that a server would load; null if the folders have no data files.</summary>
    public abstract ImmutableSortedDictionary<string, int>? SavedKeys { get; }

    public bool HasPresentData => Folder.Era == World.Oracle.Era && SavedKeys is not null;

    protected virtual string FolderPaths => PodLayout.DataFolder;

    /// <summary>Returns whether the write was acknowledged. <see cref="Oracle.Missing"/> deletes the key.</summary>
    public abstract bool TryWrite(string key, int value);

    /// <summary>Writes the files that a server of another deployment has left.</summary>
    public abstract void WriteForeignFiles(ImmutableSortedDictionary<string, int> keys);

    public override string? Variable(string name) =>
        name == PodLayout.OwnedFolders && !World.Blinded.HasFlag(Guards.Folders) ? FolderPaths : base.Variable(name);

    protected static ImmutableSortedDictionary<string, int> With(
        ImmutableSortedDictionary<string, int> keys, string key, int value) =>
        value == Oracle.Missing ? keys.Remove(key) : keys.SetItem(key, value);

    protected override void OnStart()
    {
        if (Folder.Writer is { IsStarted: true } other && other != this)
            World.Fail($"two servers write to one folder: {other.Host} and {Host}");
        Folder.Writer = this;
    }

    /// <summary>Notes that the data in the folders is now a part of what this deployment serves.</summary>
    protected void MarkFolder() => Folder.Era = Deployment == World.Own ? World.Oracle.Era : null;
}
