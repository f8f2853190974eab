using System.Globalization;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Cluster;

/// <summary>The files that only a member of a Redis Cluster has.</summary>
internal sealed class ClusterFiles(ServerFiles server)
{
    private const string MembersFile = $"{PodLayout.SetFolder}/{PodLayout.Members}";
    private const string BusPortFile = $"{PodLayout.RunFolder}/bus";
    private const string ServiceIpFile = $"{PodLayout.RunFolder}/service-ip";

    private readonly Pod _pod = server.Pod;

    /// <inheritdoc cref="StartInput.ReplicationId"/>
    public string? ReplicationId { get => field ??= ReadIfPresent(server.Data.ReplicationIdFile); private set; }

    public MemberNames Names => MemberNames.Create(_pod.Host, DeclaredMembers) with
    {
        Domain = _pod.Host[_pod.Name.Length..],
        External = MemberLists.ReadAddresses(server.Access.External),
    };

    /// <summary>
    /// The IP of the member's Service; null if none is mounted. It changes if that Service is created again.
    /// </summary>
    public string? StableIp => ServiceIp.Choose(MountedIp, ReadServiceIp());

    /// <summary>The IP that the member's Service had at the last update; null if none is mounted.</summary>
    public string? MountedIp => ReadOptional($"{PodLayout.IpsFolder}/{_pod.Name}")?.Trim() is [_, ..] ip ? ip : null;

    public Announcement Announcement =>
        new(_pod.Name, _pod.Variable(PodLayout.PodIp), StableIp, ReadOptional(BusPortFile) ?? "")
        {
            Before = server.State.LastSentSettings,
        };

    public bool IsDeclared => DeclaredMembers.Any(member => member.Host == _pod.Host);

    private IReadOnlyList<ListedMember> DeclaredMembers => MemberLists.ReadMembers(_pod.ReadMounted(MembersFile));

    public TimeSpan NodeTimeout => TimeSpan.FromMilliseconds(
        long.Parse(server.DeclaredValue(ClusterSettings.NodeTimeout, "15000"), CultureInfo.InvariantCulture));

    /// <exception cref="IOException">nodes.conf can't be read. That must never look like a new member.</exception>
    public NodeTable ReadNodes() => NodeTable.Parse(_pod.Files.Read(server.Data.NodesFile) ?? "");

    public void WriteNodes(NodeTable nodes)
    {
        if (server.Access.IsInternalTls)
            nodes = nodes with { Lines = [.. nodes.Lines.Select(Names.WithTlsPort)] };
        _pod.Files.Write(server.Data.NodesFile, nodes.ToString());
    }

    public void ChooseBusPort(NodeTable known) =>
        _pod.Files.Write(_pod.PathOf(BusPortFile), Announcement.NextBusPort(known));

    /// <summary>
    /// Keeps a lookup that contradicts the mounted IP, so that the next agent of this pod needs no DNS to know it.
    /// </summary>
    public void SaveServiceIp(ServiceIp lookup)
    {
        if (lookup.Resolved == lookup.Mounted)
            _pod.Files.Delete(_pod.PathOf(ServiceIpFile));
        else
            _pod.Files.Write(_pod.PathOf(ServiceIpFile), $"{lookup.Mounted} {lookup.Resolved}");
    }

    /// <summary>Keeps <see cref="ReplicationId"/> for the next pod, unless the disk is full.</summary>
    public void SaveReplicationId(string id)
    {
        if (id == ReplicationId)
            return;
        ReplicationId = id;
        try
        {
            _pod.Files.Write(server.Data.ReplicationIdFile, id);
        }
        catch (IOException exception)
        {
            _pod.Log.Write("note", $"the replication id can't be saved: {exception.Message}");
        }
    }

    /// <summary>Describes the data that the server would load at its next start.</summary>
    public SavedData ReadSavedData()
    {
        var dataFiles = server.Data.List();
        var isAofDeclared = server.DeclaredValue("appendonly", "no") == "yes";
        var isPersistent = isAofDeclared || server.DeclaredValue("save", "") != "";
        if (dataFiles is { HasAof: false, HasSnapshot: false } || !isPersistent)
            return new SavedData.None();

        // An AOF that is being converted to a snapshot may have been closed before the last writes.
        if (dataFiles.HasAof)
            return isAofDeclared ? MeasureAof() : new SavedData.Snapshot(0);

        using var snapshot = _pod.Files.OpenRead(server.Data.SnapshotFile);
        return SavedData.From(SnapshotHead.Read(snapshot));
    }

    /// <summary>Empties the disk of a member that has left the cluster, so that a new member can use it.</summary>
    public void Empty()
    {
        if (ReadNodes().Self is not { HasSlots: false })
            return;
        _pod.Files.Delete(server.Data.SnapshotFile);
        _pod.Files.Delete(server.Data.ReplicationIdFile);
        if (_pod.Files.Exists(server.Data.AofFolder))
            server.Data.DeleteAof();

        // With an empty nodes.conf, Redis starts with a new node id.
        _pod.Files.WriteEmpty(server.Data.NodesFile);
        _pod.Log.Write("empty", "this member has left the cluster");
    }

    private ServiceIp? ReadServiceIp() =>
        ReadOptional(ServiceIpFile)?.Split(' ') is [var mounted, var resolved] ? new(mounted, resolved) : null;

    private SavedData.Aof MeasureAof()
    {
        var parts = _pod.Files.List(server.Data.AofFolder)
            .Where(file => file.Name.StartsWith("appendonly.aof.", StringComparison.Ordinal)).ToList();
        var baseBytes = BytesOf(".base.");
        return new(baseBytes + BytesOf(".incr."), baseBytes);

        long BytesOf(string kind) =>
            parts.Where(part => part.Name.Contains(kind, StringComparison.Ordinal)).Sum(part => part.Length);
    }

    private string? ReadOptional(string path) => ReadIfPresent(_pod.PathOf(path));

    /// <summary>
    /// Reads a file; null if it is missing. Checks for the file first, because exceptions are too slow for a missing
    /// file that is read each second.
    /// </summary>
    private string? ReadIfPresent(string fullPath) => _pod.Files.Exists(fullPath) ? _pod.Files.Read(fullPath) : null;
}
