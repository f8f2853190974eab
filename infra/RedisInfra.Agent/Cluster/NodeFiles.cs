using System.Globalization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>The files that only a member of a Redis Cluster has.</summary>
internal sealed class NodeFiles(Pod pod)
{
    private static readonly string s_data = Pod.PathOf(PodLayout.DataFolder), s_nodes = $"{s_data}/nodes.conf";
    private static readonly string s_bus = Pod.PathOf($"{PodLayout.RunFolder}/bus");
    private static readonly string s_id = $"{s_data}/redisinfra-replication-id";

    /// <inheritdoc cref="StartTurn.ReplicationId"/>
    public string? ReplicationId { get => field ??= Read(s_id); private set; }

    public MemberNames Names =>
        MemberNames.Parse(pod.Host, File.ReadAllLines(Pod.PathOf($"{PodLayout.SetFolder}/{PodLayout.Members}"))) with
        {
            Domain = pod.Host[Pod.Name.Length..],
            External = ExternalAddress.Parse(pod.Access.External),
        };

    /// <summary>It changes if the member's Service is created again.</summary>
    public string? StableIp => Read(Pod.PathOf($"{PodLayout.IpsFolder}/{Pod.Name}"))?.Trim() is [_, ..] ip ? ip : null;

    public Announcement Announcement =>
        new(Pod.Name, Pod.Variable(PodLayout.PodIp), StableIp, Read(s_bus) ?? "")
        {
            Before = pod.State.Given,
        };

    public TimeSpan NodeTimeout =>
        TimeSpan.FromMilliseconds(long.Parse(Declared(NodeMessage.NodeTimeout, "15000"), CultureInfo.InvariantCulture));

    /// <exception cref="IOException">It can't be read. That must never look like a new member.</exception>
    public static NodeTable ReadNodes() => NodeTable.Parse(Pod.Read(s_nodes) ?? "");

    public static void ChooseBusPort(NodeTable known) => Pod.Write(s_bus, Announcement.NextBusPort(known));

    /// <summary>Keeps <see cref="ReplicationId"/> for the next pod, unless the disk is full.</summary>
    public void NoteReplicationId(string id)
    {
        if (id == ReplicationId)
            return;
        ReplicationId = id;
        try
        {
            Pod.Write(s_id, id);
        }
        catch (IOException exception)
        {
            Log.Write("note", $"the replication id can't be saved: {exception.Message}");
        }
    }

    /// <summary>A value of redis.conf.</summary>
    public string Declared(string directive, string usual) =>
        ConfigText.Settings(pod.Config).GetValueOrDefault(directive, usual);

    public void WriteNodes(NodeTable nodes) => Pod.Write(s_nodes, (pod.Access.IsInternalTls
        ? nodes with { Lines = [.. nodes.Lines.Select(Names.WithTlsPort)] } : nodes).ToString());

    public SavedData ReadSaved()
    {
        var (files, isLogDeclared) = (pod.Data.List(), Declared("appendonly", "no") == "yes");
        if (files is { HasLog: false, HasSnapshot: false } || (!isLogDeclared && Declared("save", "") == ""))
            return new SavedData.None();
        if (files.HasLog)
        {
            var parts = new DirectoryInfo($"{s_data}/appendonlydir").GetFiles("appendonly.aof.*");
            long Bytes(string kind) =>
                parts.Where(part => part.Name.Contains(kind, StringComparison.Ordinal)).Sum(part => part.Length);

            // One that is being converted may have been closed before the last writes.
            return isLogDeclared
                ? new SavedData.Log(Bytes(".base.") + Bytes(".incr."), Bytes(".base.")) : new SavedData.Snapshot(0);
        }

        using var snapshot = File.OpenRead($"{s_data}/dump.rdb");
        return SavedData.Of(SnapshotHead.Read(snapshot));
    }

    /// <summary>Empties the disk of a member that has left the cluster, so that a new member can use it.</summary>
    public void Empty()
    {
        if (ReadNodes().Self is not { HasSlots: false })
            return;
        File.Delete($"{s_data}/dump.rdb");
        File.Delete(s_id);
        if (Directory.Exists($"{s_data}/appendonlydir"))
            pod.Data.DeleteLog();

        // With an empty file, Redis starts as a new node.
        File.WriteAllBytes(s_nodes, []);
        Log.Write("empty", "this member has left the cluster");
    }

    /// <summary>Exceptions are too slow for a file that is looked for each second.</summary>
    private static string? Read(string file) => File.Exists(file) ? Pod.Read(file) : null;
}
