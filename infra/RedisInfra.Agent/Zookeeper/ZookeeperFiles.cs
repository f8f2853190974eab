using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Zookeeper.Members;

namespace RedisInfra.Agent;

/// <summary>The files of a ZooKeeper server. They are only changed while it doesn't run.</summary>
internal static class ZookeeperFiles
{
    private const string ListSetting = "dynamicConfigFile=";

    private static readonly string s_data = Pod.PathOf(PodLayout.DataFolder), s_log = Pod.PathOf("/log");
    private static readonly string s_config = $"{s_data}/conf/zoo.cfg";

    /// <summary>The word on the server's command line that names the file with the arguments of Java.</summary>
    public static string Arguments { get; } = $"@{Pod.PathOf(PodLayout.JavaArguments)}";

    /// <summary>The declared number of servers.</summary>
    public static int Declared => int.Parse(
        File.ReadAllText(Pod.PathOf($"{PodLayout.SetFolder}/{PodLayout.Servers}")), CultureInfo.InvariantCulture);

    /// <inheritdoc cref="JoinTurn.FormedSize"/>
    public static int FormedSize => int.Parse(
        Pod.Read(Pod.PathOf($"{PodLayout.FoundedFolder}/{PodLayout.Founded}")) ?? "0", CultureInfo.InvariantCulture);

    /// <summary>The file with the list of servers. ZooKeeper writes another one for each change.</summary>
    private static string? List => (Pod.Read(s_config) ?? "").Split('\n')
        .LastOrDefault(line => line.StartsWith(ListSetting, StringComparison.Ordinal))?[ListSetting.Length..];

    /// <summary>
    /// If the volume for data or that for the log was lost, the other is incomplete, and the server must not vote with
    /// it. Then both are set aside, and it copies the data from the others.
    /// </summary>
    public static void KeepPair()
    {
        if (Pod.Read($"{s_data}/pair") is [_, ..] pair && pair == Pod.Read($"{s_log}/pair"))
            return;
        SetAside("alone", "the two volumes don't belong together");
        pair = $"{Guid.NewGuid()}\n";
        Pod.Write($"{s_log}/pair", pair);
        Pod.Write($"{s_data}/pair", pair);
    }

    /// <summary>The ids of the processes that run the server.</summary>
    public static IEnumerable<int> FindServers() =>
        Processes.All().Where(process => process.Words.Contains(Arguments)).Select(process => process.Id);

    /// <summary>What the volumes hold.</summary>
    public static SavedState Read(int id)
    {
        var list = List;
        // The version of a list is the extension of its file. One that the agent has written has none.
        var extension = list?.Split('.')[^1];
        var hasVersion = long.TryParse(
            extension, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var version);
        // ZooKeeper reports a damaged epoch itself.
        var hasEpoch = long.TryParse(
            Pod.Read($"{s_data}/version-2/currentEpoch"), CultureInfo.InvariantCulture, out var epoch);
        return new SavedState(id)
        {
            HasData = Has(s_data, "snapshot.*") || Has(s_log, "log.*"),
            Servers = list is null ? "" : Pod.Read(list) ?? "",
            Version = hasVersion ? version : 0,
            Epoch = hasEpoch ? epoch : 0,
        };
    }

    public static void Prepare(int id, JoinDecision decision)
    {
        if (decision.SetsDataAside)
            SetAside("left", "the running ensemble doesn't count this server as a member");
        Directory.CreateDirectory($"{s_data}/conf");
        Pod.Write($"{s_data}/myid", $"{id}\n");
        // Without a version in its name, the file counts as older than that of the ensemble.
        var list = decision.Servers is null ? List : $"{s_config}.dynamic.begin";
        if (decision.Servers is { } servers)
            Pod.Write(list!, servers);
        if (decision.VotesEmpty)
            Pod.Write($"{s_log}/initialize", "");
        else
            File.Delete($"{s_log}/initialize");
        var declared = File.ReadAllText(Pod.PathOf(PodLayout.ZookeeperConfig));
        var isOpen = declared.Contains("\nsecureClientPort=", StringComparison.Ordinal)
            && !declared.Contains("\nsslQuorum=", StringComparison.Ordinal);
        var tls = !isOpen ? "" : decision.MayUseTls ? "sslQuorum=true\n" : "sslQuorum=false\n";
        Pod.Write(s_config, $"{declared}{ListSetting}{list}\n{tls}");

        // Names are resolved again after 5 s, because a replaced pod has a new address. UsePerfData costs an idle
        // server half of its CPU time.
        Pod.Write(Arguments[1..], $"""
            -XX:+ExitOnOutOfMemoryError
            -XX:-UsePerfData
            -Dsun.net.inetaddr.ttl=5
            -Dsun.net.inetaddr.negative.ttl=1
            -Dzookeeper.jmx.log4j.disable=true
            -Dzookeeper.DigestAuthenticationProvider.superDigest=super:{SuperDigest()}
            org.apache.zookeeper.server.quorum.QuorumPeerMain
            {s_config}

            """);
    }

    /// <summary>The list goes first, so that an interruption leaves no voter with half of its data.</summary>
    private static void SetAside(string label, string reason)
    {
        var suffix = $".{label}-{TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()}";
        string[] folders = [$"{s_data}/conf", $"{s_data}/version-2", $"{s_log}/version-2"];
        foreach (var folder in folders.Where(Path.Exists))
        {
            Log.Write("set-aside", $"{reason}, so {folder} becomes {folder}{suffix}");
            Directory.Move(folder, folder + suffix);
        }
    }

    [SuppressMessage("Security", "CA5350", Justification = "ZooKeeper's digest authentication uses SHA-1.")]
    private static string SuperDigest() => Convert.ToBase64String(
        SHA1.HashData(Encoding.UTF8.GetBytes($"super:{AccessFolder.Now.Read(PodLayout.Credential)}")));

    private static bool Has(string volume, string files) =>
        Directory.EnumerateDirectories(volume, "version-2").Any(own => Directory.EnumerateFiles(own, files).Any());
}
