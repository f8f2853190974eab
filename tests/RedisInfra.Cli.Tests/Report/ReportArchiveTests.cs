using System.IO.Compression;
using System.Text.Json.Nodes;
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

    [Theory]
    [InlineData("redis", "AUTH redis. See redis.conf on redis-0", "AUTH [secret]. See redis.conf on redis-0")]
    [InlineData("pass", "password='pass', //app:pass@host", "password='[secret]', //app:[secret]@host")]
    [InlineData("pass", @"\u0022pass\u0022 %3Apass \npass", @"\u0022[secret]\u0022 %3A[secret] \n[secret]")]
    [InlineData("k3x9-Qz7", "-ak3x9-Qz7", "-a[secret]")]
    public void Save_ShortPassword_IsHiddenWithoutDamagingOtherWords(string password, string line, string expected)
    {
        _archive.Add("log", line);
        _archive.Hide(password);

        Assert.Equal(expected, Save()["log"]);
    }

    [Fact]
    public void Save_PasswordIsAlsoANameOrANumber_IsOnlyHiddenInTheSentencesOfObjects()
    {
        _archive.Add("pods.json", [StateDocument.Parse("""
            { "name": "redis", "port": 6379, "message": "tried redis and 6379" }
            """)]);
        _archive.Hide("redis");
        _archive.Hide("6379");

        Assert.Equal(
            """[{"name":"redis","port":6379,"message":"tried [secret] and [secret]"}]""",
            JsonNode.Parse(Save()["pods.json"])!.ToJsonString());
        Assert.True(_archive.HasCommonPassword);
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
