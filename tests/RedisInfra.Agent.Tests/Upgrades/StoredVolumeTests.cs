using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using RedisInfra.Agent.Adapters;
using RedisInfra.Agent.Events;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Storage;
using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Agent.Zookeeper;
using RedisInfra.Contract.Pods;
using RedisInfra.Tests;

namespace RedisInfra.Agent.Tests.Upgrades;

/// <summary>The data folders of running members, which the lab's UpgradeJourney records.</summary>
public sealed class StoredVolumeTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("volumes-").FullName;

    [Theory]
    [InlineData("sentinel-0")]
    [InlineData("cluster-0-0")]
    [InlineData("twemproxy-main-0")]
    public void Folder_OfABaseline_HasItsOwnerDataLeaseAndEvents(string member) => Assert.All(PodsOn(member), pod =>
    {
        var folder = Assert.Single(OwnedFolder.FindAll(pod));
        var data = new DataFolder(pod);

        Assert.Equal(member, folder.Read().Record?.Member);
        Assert.Contains("incr.aof", folder.Read().DataFiles);
        Assert.True(data.List().HasAof);
        Assert.Null(data.Check(loadsTruncated: false).Damage);
        Assert.NotEmpty(new EventFile(pod, folder.EventsPath).ReadHistory()!.Events);
        // The baseline's pod still holds the lease. A lease that isn't found would be created.
        var lease = new FolderLease(pod, Path.GetDirectoryName(folder.EventsPath)!, record: "");
        Assert.Equal(LeaseStep.Wait, lease.Advance(isFolderInUse: false, mayAcquire: true));
    });

    [Fact]
    public void Flush_ThatABaselineHasKept_CanBeSent() => Assert.All(PodsOn("sentinel-0"), pod =>
    {
        var links = new AofLinks(pod, new DataFolder(pod));

        var flush = Assert.Single(links.ReadKept());

        Assert.Null(flush.WhyNotKept);
        Assert.Equal([1], flush.Keys.Keys);
        Assert.True(links.AreComplete(flush));
        var aof = string.Concat(links.PathsOf(flush).Select(path => File.ReadAllText(path, Encoding.Latin1)));
        Assert.EndsWith("flushed\r\n$3\r\nyes\r\n", aof[..(int)flush.Data.Bytes]);
    });

    [Fact]
    public void Terms_OfABaseline_AreRead() => Assert.All(
        PodsOn("sentinel-0"), pod => Assert.NotEmpty(new TermFile(pod).History.Terms));

    [Fact]
    public void ClusterFiles_OfABaseline_AreFound() => Assert.All(PodsOn("cluster-0-0"), pod =>
        Assert.Contains("myself", pod.Files.Read(new DataFolder(pod).NodesFile)));

    [Fact]
    public void ZookeeperFiles_OfABaseline_AreFound() => Assert.All(PodsOn("zookeeper-0"), pod =>
    {
        var config = pod.PathOf("/data/conf/zoo.cfg");
        File.WriteAllText(config, File.ReadAllText(config).Replace("=/data/", $"={pod.Root}/data/"));

        var report = Assert.Single(OwnedFolder.FindAll(pod)).Read();

        Assert.Equal("zookeeper-0", report.Record?.Member);
        Assert.Contains("currentEpoch", report.DataFiles);
        Assert.Equal([1, 2, 3], new ZookeeperFiles(pod).ReadVoters()!.Order());
    });

    /// <summary>After an expired lease, the server's files are in a subfolder.</summary>
    [Fact]
    public void Files_InALaterGeneration_AreFound() => Assert.All(PodsOn("sentinel-0"), pod =>
    {
        var volume = pod.PathOf(PodLayout.DataFolder);
        Directory.CreateDirectory($"{volume}/generation-2");
        Directory.Move($"{volume}/appendonlydir", $"{volume}/generation-2/appendonlydir");

        pod.ServerFolder = Assert.Single(OwnedFolder.FindAll(pod)).Generations.FindCurrent();

        Assert.Single(new AofLinks(pod, new DataFolder(pod)).ReadKept());
    });

    public void Dispose() => Directory.Delete(_root, recursive: true);

    /// <summary>A new pod of the member on the volume of each baseline.</summary>
    private List<Pod> PodsOn(string member) => [.. Baseline.Samples($"volumes/{member}.tar.gz").Select(sample =>
    {
        var root = Path.Combine(_root, Path.GetRandomFileName());
        Directory.CreateDirectory(root + PodLayout.RunFolder);
        using var archive = new GZipStream(File.OpenRead(sample), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(
            archive, Directory.CreateDirectory(root + PodLayout.DataFolder).FullName, overwriteFiles: false);
        return PodAt(root, member);
    })];

    private static Pod PodAt(string root, string member)
    {
        var variables = new Dictionary<string, string>
        {
            ["POD_ROOT"] = root,
            [PodLayout.Member] = member,
            [PodLayout.PodUid] = "new-pod",
            [PodLayout.OwnedFolders] = PodLayout.DataFolder,
        };
        var pod = new Pod(variables.GetValueOrDefault)
        {
            Time = TimeProvider.System,
            Files = new DiskFiles(),
            Processes = null!,
            Network = null!,
            Log = new JsonLog(),
        };
        var folder = Assert.Single(OwnedFolder.FindAll(pod));
        variables[PodLayout.PodNamespace] = folder.Read().Record?.Owner.Namespace ?? "";
        pod.ServerFolder = folder.Generations.FindCurrent();
        return pod;
    }
}
