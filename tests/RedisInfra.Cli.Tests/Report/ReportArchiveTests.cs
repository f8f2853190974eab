using System.IO.Compression;
using RedisInfra.Cli.Report;
using RedisInfra.Cli.Tests.Deployed;

namespace RedisInfra.Cli.Tests.Report;

public sealed class ReportArchiveTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("redisinfra-report-");
    private readonly ReportArchive _archive = new();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Save_PodWithFreeText_KeepsOnlyItsStructure()
    {
        _archive.Add("pods", [StateDocument.Parse("""
            {
                "metadata": { "annotations": { "example.org/check": "planted", "redisinfra.io/restart": "kept-1" } },
                "spec": {
                    "containers": [{
                        "command": ["planted"], "args": ["planted"], "env": [{ "name": "kept-2", "value": "planted" }],
                        "readinessProbe": { "httpGet": { "httpHeaders": [{ "name": "a", "value": "planted" }] } }
                    }],
                    "tolerations": [{ "key": "a", "value": "kept-3" }]
                },
                "status": {
                    "conditions": [{ "message": "kept-4" }],
                    "containerStatuses": [{ "lastState": { "terminated": { "exitCode": 139, "message": "planted" } } }]
                }
            }
            """)]);

        var text = Save()["pods"];

        Assert.DoesNotContain("planted", text);
        Assert.All(["kept-1", "kept-2", "kept-3", "kept-4", "139"], kept => Assert.Contains(kept, text));
    }

    [Fact]
    public void Save_PasswordInAnEarlierFile_IsHiddenInEachNotation()
    {
        _archive.Add("log", """a pass"word, "pass\"word" and pass%22word""");
        _archive.Hide("pass\"word");

        Assert.Equal("a [secret], \"[secret]\" and [secret]", Save()["log"]);
    }

    [Fact]
    public void Save_PartCouldNotBeRead_SaysSo()
    {
        _archive.Gaps.Add("orders/objects/Job.json: it is forbidden");

        Assert.Equal("orders/objects/Job.json: it is forbidden\n", Save()["missing.txt"]);
    }

    private Dictionary<string, string> Save()
    {
        var path = Path.Combine(_folder.FullName, "report.zip");
        _archive.Save(path);
        using var zip = ZipFile.OpenRead(path);
        return zip.Entries.ToDictionary(entry => entry.FullName, entry => new StreamReader(entry.Open()).ReadToEnd());
    }
}
