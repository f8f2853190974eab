using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests.Security;

/// <summary>
/// Passwords appear only in Secrets of Kubernetes and, encrypted, in the state. The lab has a test with running pods.
/// </summary>
[Trait("Category", "Default")]
public sealed class SecretTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-secrets-").FullName;
    private readonly ApiServer _server = new();
    private readonly Marks _marks = new();
    private readonly string _passphrase;

    public SecretTests()
    {
        _passphrase = _marks.New("the passphrase");
        File.WriteAllText(Path.Combine(_folder, "Pulumi.yaml"), "name: redis-infra\nruntime: dotnet\nmain: .\n");
        File.WriteAllText(Path.Combine(_folder, "kubeconfig"), _server.Kubeconfig);
    }

    public void Dispose()
    {
        _server.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Runs that fail half way, because the API server refuses Secrets, and then workloads.</summary>
    [Fact]
    [Trait("Category", "Slow")]
    public async Task Run_PasswordsInTheStackFile_AreNowhereElse()
    {
        var deployments = MarkedKeys.Deployments(path => _marks.New(path));
        foreach (var deployment in deployments.Values)
            deployment["monitoring"] = new JsonObject();
        deployments["generated"] = new JsonObject { ["topology"] = "standalone" };
        Write(deployments);

        await RunAsync(ExitCodes.Done, "preview", "--diff", "--markdown", Path.Combine(_folder, "effects.md"));
        _server.Refused = ["Secret"];
        await RunAsync(ExitCodes.Failed, "up", "--yes", "--skip-preview", "--continue-on-error");
        _server.Refused = ["StatefulSet", "Deployment"];
        await RunAsync(ExitCodes.Failed, "up", "--yes", "--skip-preview", "--continue-on-error", "--diff");
        foreach (var secret in _server.Secrets)
        {
            _marks.AddSecret(secret);
            // Like kubectl apply.
            var all = secret.ToJsonString();
            secret["metadata"]!["annotations"] = new JsonObject
            {
                ["kubectl.kubernetes.io/last-applied-configuration"] = all,
            };
        }

        await RunAsync(ExitCodes.Done, "refresh", "--yes", "--diff");
        await RunAsync(ExitCodes.Done, "stack", "export");
        _server.Refused = [];
        await RunAsync(ExitCodes.Done, "destroy", "--yes", "--diff");

        File.Delete(Path.Combine(_folder, "Pulumi.dev.yaml"));
        foreach (var file in Marks.FilesIn(_folder))
            _marks.Check(file, await File.ReadAllTextAsync(file));
        foreach (var request in _server.Requests)
            _marks.Check("a request", request);
        _marks.AssertHidden();
    }

    [Fact]
    public async Task Preview_MistakesWithPasswords_DoesNotShowThem()
    {
        Func<string, JsonNode>[] mistakes =
        [
            path => _marks.New(path)[..15],
            path => $"{_marks.New(path)} with spaces, and a comma",
            path => new JsonArray(_marks.New(path)),
            path => new JsonObject { ["text"] = _marks.New(path) },
        ];
        var deployments = new Dictionary<string, JsonObject>
        {
            ["misplaced"] = new()
            {
                ["topology"] = "sentinel",
                ["passwordSecret"] = _marks.New("passwordSecret"),
                ["users"] = _marks.New("users"),
                ["sentinelUsers"] = new JsonArray(_marks.New("sentinelUsers")),
                ["config"] = new JsonObject { ["requirepass"] = _marks.New("requirepass") },
            },
            ["rules"] = new()
            {
                ["users"] = new JsonArray(new JsonObject { ["name"] = "app", ["rules"] = $">{_marks.New("rules")}" }),
            },
        };
        for (var i = 0; i < mistakes.Length; i++)
        {
            foreach (var (topology, deployment) in MarkedKeys.Deployments(mistakes[i]))
                deployments[$"{topology}-{i}"] = deployment;
        }

        Write(deployments);
        var output = await RunAsync(ExitCodes.Refused, "preview");

        Assert.All(
            [
                @"RI1102 .*\.users: ", @"RI1102 .*\.password: ", @"RI2011 .*\.password: ", @"RI2003 .*\.password: ",
                @"RI2015 .*\.config: ", @"RI2003 .*\.rules: ",
            ],
            finding => Assert.Matches(finding, output));
        _marks.AssertHidden();
    }

    private void Write(Dictionary<string, JsonObject> deployments) => File.WriteAllText(
        Path.Combine(_folder, "Pulumi.dev.yaml"),
        new JsonObject
        {
            ["config"] = new JsonObject
            {
                ["redis-infra:images"] = new JsonObject { ["twemproxy"] = "example/twemproxy:1" },
                ["redis-infra:redis"] = new JsonObject(
                    deployments.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value))),
            },
        }.ToJsonString());

    private async Task<string> RunAsync(int expected, params string[] arguments)
    {
        var (exit, output) = await CommandLine.RunAsync(
            _folder,
            [
                $"PULUMI_CONFIG_PASSPHRASE={_passphrase}", $"KUBECONFIG={_folder}/kubeconfig",
                $"PULUMI_BACKEND_URL=file://{_folder}", $"TMPDIR={_folder}",
                .. CommandLine.RedisInfra, .. arguments, "--stack", "dev",
            ]);
        _marks.Check(string.Join(' ', arguments), output);
        Assert.True(exit == expected, $"{string.Join(' ', arguments)}: exit code {exit}\n{output}");
        return output;
    }
}
