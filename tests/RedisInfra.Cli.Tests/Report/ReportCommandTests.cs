using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Tests.Security;

namespace RedisInfra.Cli.Tests.Report;

/// <summary>The report of a namespace with the deployments "cache" and "queue", whose records are lost.</summary>
[Trait("Category", "Default")]
public sealed class ReportCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-report-").FullName;
    private readonly ApiServer _server = new();

    public ReportCommandTests()
    {
        File.WriteAllText(Path.Combine(_folder, "kubeconfig"), _server.Kubeconfig);
        _server.Lists["configmaps"] = [ObjectOf("cache", "mark"), ObjectOf("queue", "mark")];
    }

    public void Dispose()
    {
        _server.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Report_ShortPasswords_AreHidden_ButNamesAndSettingsAreNot()
    {
        _server.Lists["secrets"] =
        [
            Secret("auth", ("username", "app"), ("password", "first")),
            Secret("sentinel-users", ("app", "second")),
            Secret("access", ("internal", "plain"), ("password", "third\nfourth\n")),
        ];
        var warning = ObjectOf("cache", "warning");
        warning["involvedObject"] = new JsonObject { ["name"] = "cache-mark" };
        warning["message"] = "app plain first second third fourth";
        _server.Lists["events"] = [warning];

        var files = await ReportAsync("cache");

        Assert.Contains("app plain [secret] [secret] [secret] [secret]", files["cache/objects/Event.json"]);
    }

    [Fact]
    public async Task Report_TwoDeployments_ListsEachKindOnce_AndKeepsThemApart()
    {
        var files = await ReportAsync();

        Assert.Single(_server.Requests, request => request.Contains("/statefulsets", StringComparison.Ordinal));
        Assert.Contains("queue-mark", files["queue/objects/ConfigMap.json"]);
        Assert.DoesNotContain("cache-mark", files["queue/objects/ConfigMap.json"]);
    }

    private static JsonObject ObjectOf(string deployment, string role) => new()
    {
        ["metadata"] = new JsonObject
        {
            ["name"] = $"{deployment}-{role}",
            ["labels"] = new JsonObject { ["app.kubernetes.io/instance"] = deployment },
        },
    };

    private static JsonObject Secret(string role, params (string Key, string Value)[] entries)
    {
        var data = new JsonObject();
        foreach (var (key, value) in entries)
            data[key] = Convert.ToBase64String(Encoding.UTF8.GetBytes(value));
        var secret = ObjectOf("cache", role);
        secret["data"] = data;
        return secret;
    }

    private async Task<Dictionary<string, string>> ReportAsync(params string[] name)
    {
        var path = Path.Combine(_folder, "report.zip");
        var (exit, output) = await CommandLine.RunAsync(
            _folder,
            [
                $"KUBECONFIG={_folder}/kubeconfig", .. CommandLine.RedisInfra,
                "report", .. name, "--namespace", "default", "--out", path,
            ]);
        Assert.True(exit == ExitCodes.Unknown, output);
        await using var zip = await ZipFile.OpenReadAsync(path);
        return zip.Entries.ToDictionary(entry => entry.FullName, entry => new StreamReader(entry.Open()).ReadToEnd());
    }
}
