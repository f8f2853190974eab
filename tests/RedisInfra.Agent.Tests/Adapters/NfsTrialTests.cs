using RedisInfra.Agent.Adapters;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Adapters;

public sealed class NfsTrialTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory().FullName;

    public NfsTrialTests() => Directory.CreateDirectory(Mount);

    private string Mount => _root + ExportTrial.MountOf(0);

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void Try_EmptyExport_LeavesNothing()
    {
        var findings = Try(isPerMember: false, "a-0", "a-1");

        Assert.Equal(0, findings.FaultCount);
        Assert.Empty(Directory.GetFileSystemEntries(Mount));
    }

    [Fact]
    public void Try_ManyFoldersCannotBeWritten_CountsAllAndNamesTen()
    {
        string[] folders = [.. NameRanges.Expand("a-{0..107}")];
        // Unlike permissions, a file in the place of a folder also stops root.
        Array.ForEach(folders, folder => File.WriteAllText($"{Mount}/{folder}", ""));

        var findings = Try(isPerMember: true, folders);

        Assert.Equal((108, 10), (findings.FaultCount, findings.Faults.Count));
        Assert.StartsWith("nfs:/export/a-0: user ", findings.Faults[0]);
    }

    [Fact]
    public void Try_SharedExport_FindsTheFoldersOfEarlierMembers_ButNoneOfOthers()
    {
        Keep("a-2", "a-2", "prod");
        Keep("a-3", "a-3", "prod");
        Keep("a-4", "a-4", "staging");
        Keep("a-5", "a-5", "prod", cluster: "another");
        Directory.CreateDirectory($"{Mount}/a-6/appendonlydir");
        Directory.CreateDirectory($"{Mount}/a-7");

        var findings = Try(isPerMember: false, "a-0");

        Assert.Equal(["nfs:/export/a-{2..3}"], findings.Folders);
        Assert.Equal(["nfs:/export/a-{4..6}"], findings.ForeignFolders);
    }

    [Fact]
    public void Try_ExportPerMember_FindsEarlierMembersInTheRecord()
    {
        Keep("a-0-log", "a-0", "prod");

        Assert.Equal(["nfs:/export/a-{0..2}-log"], Try(isPerMember: true, "a-0-log").Folders);
    }

    private void Keep(string folder, string member, string @namespace, string cluster = "cluster")
    {
        var record = new FolderRecord("id", new(cluster, @namespace, "a"), member, "first")
        {
            Members = ["a-0", "a-1", "a-2"],
        };
        var ownFiles = Directory.CreateDirectory($"{Mount}/{folder}/.redisinfra");
        File.WriteAllText($"{ownFiles}/owner.json", Document.Write(record));
    }

    private ExportFindings Try(bool isPerMember, params string[] folders)
    {
        var export = new DeclaredExport("Storage", "nfs", "/export", "1Gi")
        {
            IsPerMember = isPerMember,
            Folders = [.. folders],
        };
        var trial = new ExportTrial(new("cluster", "prod", "a"), [export]);
        var json = Document.Write(trial);
        return NfsTrial.Try(Document.Read<ExportTrial>(json).Value!, _root);
    }
}
