using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A ZooKeeper server with its files. <see cref="ZookeeperQuorum"/> elects its leader.</summary>
internal sealed class ZookeeperMember : MemberPod
{
    private const string Setting = "dynamicConfigFile=";
    private const string ConfigFile = "/data/conf/zoo.cfg";
    private const string EpochFile = "/data/version-2/currentEpoch";
    private const string LogFile = "/log/version-2/log.1";
    private const string InitializeFile = "/log/initialize";

    /// <summary>The shortest intact files: a header, and after a snapshot its checksum and the path "/".</summary>
    private const string LogHeader = "ZKLG\0\0\0\0\0\0\0\0\0\0\0\0";
    private const string Snapshot = "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0" + "\0\0\0\0\0\u0010\0\u0001" + "\0\0\0\u0001/";

    private static readonly string[] s_dataFolders = ["/data/conf", "/data/version-2", "/log/version-2"];

    private readonly ZookeeperQuorum _quorum;

    public ZookeeperMember(Deployment deployment, int ordinal, ZookeeperQuorum quorum)
        : base(deployment, ordinal, ServerKind.Zookeeper)
    {
        _quorum = quorum;
        Server = new(ordinal + 1, Host);
        Files.Put(PodLayout.ZookeeperConfig, "db.autocreate=false\n");
    }

    public ZookeeperServer Server { get; }

    public int Id => Server.Id;

    /// <summary>The list of servers of the running server.</summary>
    public ZookeeperConfiguration Configuration { get; private set; } = new(0, []);

    /// <summary>The data of the running server; null until it has some, and then it must not vote.</summary>
    public Tree? Data { get; private set; }

    /// <summary>The epoch of the last leader that the server has synchronized with.</summary>
    public long Epoch { get; private set; }

    /// <summary>Null while the server looks for a leader, or doesn't run.</summary>
    public ZookeeperMember? Leader { get; set; }

    public bool Votes => Configuration.Voters.Contains(Server);

    public Tree? SavedData => (Tree?)Files.Find(LogFile)?.Data;

    public ZookeeperConfiguration? SavedConfiguration
    {
        get
        {
            if (Files.Read(ConfigFile)?.Split(Setting)[^1].Trim() is not { } file)
                return null;

            // ZooKeeper takes the version from the name of the file.
            return ZookeeperConfiguration.Read($"{Files.Read(file)}version={file.Split('.')[^1]}");
        }
    }

    public override ImmutableSortedDictionary<string, int> Keys => Data!.Keys;

    public override ImmutableSortedDictionary<string, int>? SavedKeys => SavedData?.Keys;

    protected override string FolderPaths => $"{PodLayout.DataFolder}:{Folder.Log}";

    protected override string ConfigFiles => "";

    public override bool TryWrite(string key, int value) =>
        _quorum.TryCommit(Leader!, With(Keys, key, value), Configuration);

    public override void WriteForeignFiles(ImmutableSortedDictionary<string, int> keys)
    {
        var epoch = World.Between(1, 9);
        var voters = _quorum.Members.Take(World.Pick(Deployment.Sizes)).Select(member => member.Server);
        Files.Put("/data/pair", "foreign\n");
        Files.Put("/log/pair", "foreign\n");
        SaveEpoch(epoch);
        SaveConfiguration(new(Tree.FirstZxid(epoch), [.. voters]));
        SaveData(new(Tree.FirstZxid(epoch) + 1, keys));
    }

    /// <summary>Takes a leader's state, and has it on disk before anything is acknowledged.</summary>
    public void Store(long epoch, Tree data, ZookeeperConfiguration configuration)
    {
        if (epoch != Epoch || Data is null)
            SaveEpoch(epoch);
        Reconfigure(configuration);
        SaveData(data);
        (Epoch, Data) = (epoch, data);
        MarkFolder();
    }

    public void Reconfigure(ZookeeperConfiguration configuration)
    {
        if (configuration != Configuration)
            SaveConfiguration(configuration);
        Configuration = configuration;
    }

    /// <summary>The answer to a four-letter command.</summary>
    public string Answer(string word) => word switch
    {
        "srvr" or "conf" when Leader is null => "This ZooKeeper instance is not currently serving requests\n",
        "srvr" => $"Zxid: 0x{Data!.Zxid:x}\nMode: {(Leader == this ? "leader" : Votes ? "follower" : "observer")}\n",
        "conf" => $"secureClientPort=-1\n{Lines(Configuration)}version={Configuration.Version:x}",
        _ => throw World.Fail($"{Host} has no command {word}"),
    };

    public override Stream? AcceptStream() => IsStarted ? new ZookeeperStream(World, this, _quorum) : null;

    public override IEnumerable<ProcessEntry> ListProcesses() =>
        IsStarted ? [new(Process!.Id, ["java", $"@{PodLayout.JavaArguments}"])] : [];

    public override void ReadFromGate(string text)
    {
        if (text != "")
            PassGate();
    }

    /// <summary>The person renames the data folders, and deletes the pod.</summary>
    public void GiveUpFiles()
    {
        World.Log($"the person gives up the files of {Name}");
        Restart(() => Array.ForEach(s_dataFolders, folder => Files.DeleteFolder(folder, recursive: true)));
    }

    /// <summary>The person copies the data folders of another server, and deletes the pod.</summary>
    public void CopyFiles(ZookeeperMember source)
    {
        World.Log($"the person copies the files of {source.Name} to {Name}");
        Restart(() =>
        {
            foreach (var file in s_dataFolders.SelectMany(source.Files.List))
                Files.Put(file.Path, source.Files.Find(file.Path)!);
            Folder.Era = source.Folder.Era;
        });
    }

    protected override void OnStart()
    {
        base.OnStart();
        if (SavedConfiguration is not { } saved || !saved.Servers.Any(server => server.Id == Id))
            throw World.Fail($"{Host} was started with a list of servers that lacks it");

        Configuration = saved;
        Epoch = long.Parse(Files.Read(EpochFile) ?? "0", CultureInfo.InvariantCulture);
        Data = SavedData;
        if (Data is null && Files.Exists(InitializeFile))
            Store(epoch: 0, new(0, NoKeys), saved);
        Files.Delete(InitializeFile);
    }

    protected override void OnExit()
    {
        Leader = null;
        _quorum.DeposeWeakLeaders();
    }

    private static string Lines(ZookeeperConfiguration configuration) =>
        string.Concat(configuration.Servers.Select(server => $"{server}\n"));

    private void Restart(Action changeFiles)
    {
        Agent?.Terminate();
        End();
        changeFiles();
    }

    private void SaveEpoch(long epoch)
    {
        Files.Put("/data/version-2/snapshot.0", Snapshot);
        Files.Put("/data/version-2/acceptedEpoch", $"{epoch}");
        Files.Put(EpochFile, $"{epoch}");
    }

    private void SaveData(Tree data) => Files.Put(LogFile, new MemoryFile(LogHeader) { Data = data });

    private void SaveConfiguration(ZookeeperConfiguration configuration)
    {
        var file = $"{ConfigFile}.dynamic.{configuration.Version:x}";
        Files.Put(file, Lines(configuration));
        Files.Put(ConfigFile, $"{Setting}{file}\n");
    }
}

/// <summary>The znodes after a transaction. The upper half of its zxid is the epoch of its leader.</summary>
internal sealed record Tree(long Zxid, ImmutableSortedDictionary<string, int> Keys)
{
    public static long FirstZxid(long epoch) => epoch << 32;
}
