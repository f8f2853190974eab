using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Zookeeper.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Zookeeper;

/// <summary>The files of a ZooKeeper server. They are only changed while the server doesn't run.</summary>
internal sealed class ZookeeperFiles(Pod pod)
{
    private const string ServerListSetting = "dynamicConfigFile=";
    private const string DamagedLabel = "damaged";

    /// <summary>The room that a server needs for the small files that it writes when it starts.</summary>
    private const long MinFreeBytes = 1 << 20;

    private readonly IFiles _files = pod.Files;
    private readonly string _dataVolume = pod.PathOf(PodLayout.DataFolder);
    private readonly string _logVolume = pod.PathOf("/log");
    private readonly string _javaArguments = pod.PathOf(PodLayout.JavaArguments);

    /// <summary>The folders of the data volume and of the transaction log's volume.</summary>
    public IReadOnlyList<string> Volumes => [_dataVolume, _logVolume];

    /// <summary>The declared number of servers.</summary>
    public int DeclaredSize =>
        int.Parse(pod.ReadMounted($"{PodLayout.SetFolder}/{PodLayout.Servers}"), CultureInfo.InvariantCulture);

    /// <inheritdoc cref="JoinInput.FormedSize"/>
    public int FormedSize => int.Parse(
        _files.Read(pod.PathOf($"{PodLayout.FoundedFolder}/{PodLayout.Founded}")) ?? "0", CultureInfo.InvariantCulture);

    /// <inheritdoc cref="JoinInput.DamagedCopies"/>
    public int DamagedCopies => Volumes.Max(volume => FoldersIn(volume, $"version-2.{DamagedLabel}-").Count());

    /// <summary>Whether there is room for the leader's snapshot, and for the next snapshot after it.</summary>
    public bool HasRoomForCopy
    {
        get
        {
            var files = FileNames(_dataVolume).Count > 0 ? _files.List($"{_dataVolume}/version-2") : [];
            var snapshotBytes = files.Select(file => file.Length).DefaultIfEmpty().Max();
            return _files.MeasureVolume(_dataVolume).FreeBytes >= MinFreeBytes + (2 * snapshotBytes)
                && _files.MeasureVolume(_logVolume).FreeBytes >= MinFreeBytes;
        }
    }

    private string ConfigFile => $"{_dataVolume}/conf/zoo.cfg";

    /// <summary>
    /// The file with the list of servers; null if zoo.cfg is missing or names no such file. ZooKeeper writes a new file
    /// for each change.
    /// </summary>
    private string? ServerListFile => (_files.Read(ConfigFile) ?? "").Split('\n')
        .LastOrDefault(line => line.StartsWith(ServerListSetting, StringComparison.Ordinal))
        ?[ServerListSetting.Length..];

    /// <summary>
    /// Checks that the data volume and the transaction log's volume belong together. If either was lost, the remaining
    /// volume is incomplete, and the server must not vote with it. Then the files on both volumes are set aside, and
    /// the server copies the data from the other servers.
    /// </summary>
    public void KeepPair()
    {
        var pairId = _files.Read($"{_dataVolume}/pair");
        if (!string.IsNullOrEmpty(pairId) && pairId == _files.Read($"{_logVolume}/pair"))
            return;
        SetAside("alone", "the two volumes don't belong together");
        pairId = $"{Guid.NewGuid()}\n";
        _files.Write($"{_logVolume}/pair", pairId);
        _files.Write($"{_dataVolume}/pair", pairId);
    }

    /// <summary>The ids of the processes that run the server. Their command line names the arguments' file.</summary>
    public IEnumerable<int> FindServers() => pod.Processes.List()
        .Where(process => process.Arguments.Contains($"@{_javaArguments}")).Select(process => process.Id);

    /// <summary>What the volumes hold.</summary>
    public SavedState Read(int id)
    {
        var listFile = ServerListFile;
        // The version of a list is the extension of its file. A list that the agent has written has no version.
        var hasVersion = long.TryParse(
            listFile?.Split('.')[^1], NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var version);
        var servers = ReadServers(listFile);
        return new SavedState(id)
        {
            HasData = HasFile(_dataVolume, StoredFiles.SnapshotPrefix) || HasFile(_logVolume, StoredFiles.LogPrefix),
            Servers = DamageFinder.IsListOfServers(servers) ? servers : "",
            Version = hasVersion ? version : 0,
            Epoch = DamageFinder.ParseEpoch(_files.Read(PathOf(StoredFiles.CurrentEpochFile))) ?? 0,
            AcceptedEpoch = DamageFinder.ParseEpoch(_files.Read(PathOf(StoredFiles.AcceptedEpochFile))) ?? 0,
        };
    }

    /// <summary>The ids of the voters in the list of servers; null if the list is missing or damaged.</summary>
    public IReadOnlyList<int>? ReadVoters()
    {
        var list = ReadServers(ServerListFile);
        if (!DamageFinder.IsListOfServers(list))
            return null;
        var servers = list.Split('\n', StringSplitOptions.TrimEntries).Select(ZookeeperServer.Read);
        return [.. servers.OfType<ZookeeperServer>().Where(server => server.Votes).Select(server => server.Id)];
    }

    /// <summary>Reads all files that the server would load; returns null if no damage is found.</summary>
    public FileDamage? FindDamage()
    {
        List<string> names = [.. FileNames(_dataVolume), .. FileNames(_logVolume)];
        return DamageFinder.Find(new(names, name => _files.OpenRead(PathOf(name)), ReadServers(ServerListFile))
        {
            CurrentEpoch = _files.Read(PathOf(StoredFiles.CurrentEpochFile)),
            PendingEpoch = _files.Read(PathOf(StoredFiles.PendingEpochFile)),
            AcceptedEpoch = _files.Read(PathOf(StoredFiles.AcceptedEpochFile)),
        });
    }

    /// <summary>The folders with files that were set aside or repaired, as a list; null if there are none.</summary>
    public string? ListFoldersSetAside()
    {
        var folders = Volumes
            .SelectMany(volume => FoldersIn(volume, "version-2.").Concat(FoldersIn(volume, $"{DamagedLabel}-")))
            .Order(StringComparer.Ordinal).ToList();
        return folders.Count == 0 ? null : string.Join(", ", folders);
    }

    /// <summary>
    /// Leaves the server without data. The volumes stop being a pair first, so <see cref="KeepPair"/> finishes this
    /// after an interruption, and the server never starts with the files of only one volume.
    /// </summary>
    public void SetDamagedFilesAside(string damage)
    {
        _files.Delete($"{_logVolume}/pair");
        SetAside(DamagedLabel, damage);
        KeepPair();
    }

    /// <summary>Removes what can't be read, and keeps the original files in a folder on their volume.</summary>
    /// <param name="damage">The result of <see cref="FindDamage"/>.</param>
    /// <param name="self">This server, which is the only server if the list of servers has to be written.</param>
    public void Repair(FileDamage damage, ZookeeperServer self)
    {
        Dictionary<string, string> folders = [];
        if (damage.Truncation is var (original, _))
            _files.Copy(PathOf(original), PathAside(original));
        foreach (var name in damage.Removals.Where(name => _files.Exists(PathOf(name))))
            _files.Move(PathOf(name), PathAside(name));
        if (damage.Truncation is var (log, length))
            _files.Truncate(PathOf(log), length);
        if (!damage.LacksServers)
            return;

        AsideFolder.Move(pod, _dataVolume, DamagedLabel, ConfigFile, $"{ConfigFile}.dynamic.begin");
        _files.CreateFolder($"{_dataVolume}/conf");
        _files.Write(ConfigFile, $"{ServerListSetting}{WriteServerList($"{self}\n")}\n");

        string PathAside(string name)
        {
            var volume = VolumeOf(name);
            if (!folders.TryGetValue(volume, out var folder))
                folders[volume] = folder = AsideFolder.Create(pod, volume, DamagedLabel);
            return $"{folder}/{name}";
        }
    }

    public void Prepare(int id, JoinDecision decision)
    {
        if (decision is { SetsDataAside: true, Damage: { } damage })
            SetDamagedFilesAside(damage);
        else if (decision.SetsDataAside)
            SetAside("left", "the running ensemble doesn't count this server as a member");
        _files.CreateFolder($"{_dataVolume}/conf");
        _files.Write($"{_dataVolume}/myid", $"{id}\n");
        var listFile = decision.Servers is { } servers ? WriteServerList(servers) : ServerListFile;
        if (decision.VotesEmpty)
            _files.Write($"{_logVolume}/initialize", "");
        else
            _files.Delete($"{_logVolume}/initialize");
        var declared = pod.ReadMounted(PodLayout.ZookeeperConfig);
        _files.Write(ConfigFile, $"{declared}{ServerListSetting}{listFile}\n{QuorumTlsSetting(declared, decision)}");

        // Names are resolved again after 5 s, because a replaced pod has a new address. UsePerfData costs an idle
        // server half of its CPU time.
        _files.Write(_javaArguments, $"""
            -XX:+ExitOnOutOfMemoryError
            -XX:-UsePerfData
            -Dsun.net.inetaddr.ttl=5
            -Dsun.net.inetaddr.negative.ttl=1
            -Dzookeeper.jmx.log4j.disable=true
            -Dzookeeper.DigestAuthenticationProvider.superDigest=super:{SuperDigest()}
            org.apache.zookeeper.server.quorum.QuorumPeerMain
            {ConfigFile}

            """);
    }

    /// <summary>
    /// The line with sslQuorum, or "" if none is needed. While TLS is being turned on or off, the declared
    /// configuration leaves sslQuorum to the agent.
    /// </summary>
    private static string QuorumTlsSetting(string declared, JoinDecision decision)
    {
        var hasTlsPort = declared.Contains("\nsecureClientPort=", StringComparison.Ordinal);
        if (!hasTlsPort || declared.Contains("\nsslQuorum=", StringComparison.Ordinal))
            return "";
        return decision.MayUseTls ? "sslQuorum=true\n" : "sslQuorum=false\n";
    }

    /// <summary>
    /// Writes the list of servers. Without a version in its name, the file counts as older than the ensemble's list.
    /// </summary>
    private string WriteServerList(string servers)
    {
        var path = $"{ConfigFile}.dynamic.begin";
        _files.Write(path, servers);
        return path;
    }

    /// <summary>
    /// Renames the data folders. The folder with the list of servers is renamed first, so that an interruption leaves
    /// no voter with half of its data.
    /// </summary>
    private void SetAside(string label, string reason)
    {
        var suffix = $".{label}-{pod.Time.GetUtcNow().ToUnixTimeSeconds()}";
        string[] folders = [$"{_dataVolume}/conf", $"{_dataVolume}/version-2", $"{_logVolume}/version-2"];
        foreach (var folder in folders.Where(_files.Exists))
        {
            pod.Log.Write("set-aside", $"{reason}, so {folder} becomes {folder}{suffix}");
            _files.Move(folder, folder + suffix);
        }
    }

    [SuppressMessage("Security", "CA5350", Justification = "ZooKeeper's digest authentication uses SHA-1.")]
    private string SuperDigest() =>
        Convert.ToBase64String(SHA1.HashData(Encoding.UTF8.GetBytes($"super:{pod.Access.AdminPassword}")));

    /// <summary>A damaged zoo.cfg may name anything, even a path that the file system refuses.</summary>
    private string ReadServers(string? listFile)
    {
        var isPath = listFile is [_, ..] && !listFile.Any(char.IsControl);
        return isPath ? _files.Read(listFile!) ?? "" : "";
    }

    private string VolumeOf(string name) =>
        name.StartsWith(StoredFiles.LogPrefix, StringComparison.Ordinal) ? _logVolume : _dataVolume;

    /// <summary>The path of a snapshot, a transaction log, or a file with an epoch.</summary>
    private string PathOf(string name) => $"{VolumeOf(name)}/version-2/{name}";

    private IEnumerable<string> FoldersIn(string volume, string prefix) => _files.List(volume)
        .Where(entry => entry.IsFolder && entry.Name.StartsWith(prefix, StringComparison.Ordinal))
        .Select(entry => entry.Path);

    private bool HasFile(string volume, string prefix) =>
        FileNames(volume).Any(name => name.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Lists the volume first, because a volume that can't be read must not look empty.</summary>
    private IReadOnlyList<string> FileNames(string volume) =>
        _files.List(volume).Any(entry => entry is { IsFolder: true, Name: "version-2" })
            ? _files.ListFileNames($"{volume}/version-2")
            : [];
}
