using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Zookeeper.Members;

namespace RedisInfra.Agent;

/// <summary>The files of a ZooKeeper server. They are only changed while the server doesn't run.</summary>
internal sealed class ZookeeperFiles(Pod pod)
{
    private const string ServerListSetting = "dynamicConfigFile=";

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
        // ZooKeeper reports a damaged epoch itself.
        var hasEpoch = long.TryParse(
            _files.Read($"{_dataVolume}/version-2/currentEpoch"), CultureInfo.InvariantCulture, out var epoch);
        return new SavedState(id)
        {
            HasData = HasFile(_dataVolume, "snapshot.") || HasFile(_logVolume, "log."),
            Servers = listFile is null ? "" : _files.Read(listFile) ?? "",
            Version = hasVersion ? version : 0,
            Epoch = hasEpoch ? epoch : 0,
        };
    }

    public void Prepare(int id, JoinDecision decision)
    {
        if (decision.SetsDataAside)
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

    /// <summary>Lists the volume first, because a volume that can't be read must not look empty.</summary>
    private bool HasFile(string volume, string prefix) =>
        _files.List(volume).Any(entry => entry is { IsFolder: true, Name: "version-2" })
        && _files.ListFileNames($"{volume}/version-2").Any(name => name.StartsWith(prefix, StringComparison.Ordinal));
}
