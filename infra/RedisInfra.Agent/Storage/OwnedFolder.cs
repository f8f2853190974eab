using RedisInfra.Agent.Events;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Zookeeper;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Agent.Storage;

/// <summary>A data folder that outlives the pod, with its record and its lease.</summary>
internal sealed class OwnedFolder
{
    /// <summary>How often an agent reads files on the volume that it has no reason to think have changed.</summary>
    public static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(30);

    /// <summary>The files and folders that Redis or ZooKeeper would load.</summary>
    private static readonly string[] s_data =
        ["dump.rdb", "appendonly.aof", "appendonlydir", "nodes.conf", "version-2"];

    /// <summary>The files that describe the data, and must not be applied to new data.</summary>
    private static readonly string[] s_metadata = ["redisinfra-*", "conf", "myid", "pair", "initialize"];

    private readonly Pod _pod;
    private readonly string _mountPath;
    private readonly string _path;

    /// <summary>
    /// The subfolder for RedisInfra's own files. Its name starts with a dot, so that copying or deleting "*" in the
    /// data folder leaves it out.
    /// </summary>
    private readonly string _ownFiles;

    /// <param name="other">The member whose folder is below the mount; null if the mount is this pod's folder.</param>
    private OwnedFolder(Pod pod, string mountPath, string? other = null)
    {
        _pod = pod;
        _mountPath = mountPath;
        _path = pod.PathOf(other is null ? mountPath : $"{mountPath}/{other}");
        Member = other ?? pod.Variable(PodLayout.Member);
        _ownFiles = $"{_path}/.redisinfra";
        Lease = new(pod, _ownFiles, RecordFile);
        Generations = new(pod, _path);
    }

    public FolderLease Lease { get; }

    public Generations Generations { get; }

    public string EventsPath => $"{_ownFiles}/{EventFile.Name}";

    private string Member { get; }

    private string RecordFile => $"{_ownFiles}/owner.json";

    /// <summary>The folders of this pod; none with ephemeral storage.</summary>
    public static IReadOnlyList<OwnedFolder> FindAll(Pod pod) =>
    [
        .. pod.Variable(PodLayout.OwnedFolders).Split(':', StringSplitOptions.RemoveEmptyEntries)
            .Select(path => new OwnedFolder(pod, path)),
    ];

    /// <summary>Describes the folders of members on an export that this pod mounts as a whole.</summary>
    /// <exception cref="IOException">The export can't be read.</exception>
    public static async Task<AgentReply> DescribeExportAsync(Pod pod, IReadOnlyList<string> members)
    {
        var existing = pod.Files.List(pod.PathOf(PodLayout.DataFolder)).Select(entry => entry.Name);
        var folders = members.Intersect(existing).Select(member => new OwnedFolder(pod, PodLayout.DataFolder, member));
        var found = (await DescribeAsync(folders, areAccepted: false)).Folders!.ToDictionary(report => report.Member);
        return AgentReply.Done with
        {
            Folders = [.. members.Select(member => found.GetValueOrDefault(member, new(member, PodLayout.DataFolder)))],
        };
    }

    /// <summary>
    /// Reads the mounted assignment; null if there is none. The owner's namespace is set to this pod's namespace, so a
    /// copy of the Kubernetes objects in another namespace owns no folder.
    /// </summary>
    /// <exception cref="IOException">The assignment is unreadable.</exception>
    public static FolderAssignment? ReadAssignment(Pod pod) => ParseAssignment(pod, ReadAssignmentText(pod));

    public static string? ReadAssignmentText(Pod pod) =>
        pod.Files.Read(pod.PathOf($"{PodLayout.AssignmentFolder}/{PodLayout.Assignment}"));

    /// <inheritdoc cref="ReadAssignment" path="/exception"/>
    public static FolderAssignment? ParseAssignment(Pod pod, string? json)
    {
        var assignment = Document.Read<FolderAssignment>(json)
            .OrFail("run redisinfra up, because the Secret that assigns the data folders");
        if (assignment is null)
            return null;
        return assignment with { Owner = assignment.Owner with { Namespace = pod.Variable(PodLayout.PodNamespace) } };
    }

    /// <summary>Answers <see cref="AgentCall.DescribeFolders"/>.</summary>
    public static async Task<AgentReply> DescribeAsync(IEnumerable<OwnedFolder> folders, bool areAccepted) =>
        AgentReply.Done with
        {
            Folders = await Task.WhenAll(folders.Select(async folder =>
            {
                var isInUse = await folder.Lease.IsRenewedByOtherAsync();
                var voters = folder.ReadVoters();
                return folder.Read() with { IsInUse = isInUse, IsAccepted = areAccepted, Voters = voters };
            })),
        };

    /// <exception cref="IOException">The folder can't be read. That must never look like an empty folder.</exception>
    public FolderReport Read()
    {
        var files = Entries(s_data)
            .SelectMany(entry => entry.IsFolder ? _pod.Files.List(entry.Path) : [entry])
            .Where(file => file.Length > 0)
            .Select(file => $"{file.Name} {file.Length}")
            .Order(StringComparer.Ordinal)
            .ToList();
        var record = ReadRecord();
        return new(Member, _mountPath)
        {
            Record = record.Value,
            RecordFlaw = record.Flaw,
            IsRecordNewer = record.IsNewer,
            DataFiles = files.Count == 0 ? null : string.Join(", ", files),
        };
    }

    public Parsed<FolderRecord> ReadRecord() => Document.Read<FolderRecord>(_pod.Files.Read(RecordFile));

    /// <summary>
    /// Writes a record with a new id, which invalidates all permits that the user has given for the folder.
    /// </summary>
    public void Claim(FolderAssignment assignment, DataNeeds? needs) =>
        Write(new($"{Guid.NewGuid():N}", assignment.Owner, Member, assignment.Installation)
        {
            Needs = needs,
            Members = assignment.Members,
        });

    public void Write(FolderRecord record) => _pod.Files.Write(RecordFile, Document.Write(record));

    /// <summary>Moves the data into a subfolder. Nothing is deleted.</summary>
    /// <returns>The subfolder.</returns>
    public string SetDataAside()
    {
        var paths = Entries([.. s_data, .. s_metadata]).ConvertAll(entry => entry.Path);
        return AsideFolder.Move(_pod, _path, "discarded", paths);
    }

    private IReadOnlyList<int>? ReadVoters() =>
        _mountPath == PodLayout.DataFolder ? new ZookeeperFiles(_pod).ReadVoters() : null;

    private List<FileEntry> Entries(string[] patterns) => _pod.Files.Find(Generations.FindCurrent(), patterns);
}
