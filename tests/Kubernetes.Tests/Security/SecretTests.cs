using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Tests.Secrets;

namespace Kubernetes.Tests.Security;

/// <summary>
/// Passwords of running deployments appear only where they are needed, also after an update that was refused.
/// </summary>
public sealed class SecretTests
{
    private const string Small =
        """ "resources": { "cpu": "10m", "memory": "64Mi" }, "storage": { "ephemeral": {} } """;

    /// <summary>The smallest deployment of each topology.</summary>
    private static readonly Dictionary<string, string> s_smallest = new()
    {
        ["cluster"] = $$"""{ {{Small}}, "replicasPerShard": 0 }""",
        ["standalone"] = $$"""{ {{Small}} }""",
        ["sentinel"] = $$"""{ {{Small}}, "replicasPerShard": 1, "faultTolerance": "none" }""",
        ["twemproxy"] = $$"""{ "pools": { "alpha": { {{Small}}, "port": 22121, "shards": 1 } } }""",
        ["zookeeper"] = $$"""{ {{Small.Replace("64Mi", "256Mi")}}, "servers": 1 }""",
    };

    /// <summary>The secrets that the processes of a container may have in their environment.</summary>
    private static readonly Dictionary<string, string[]> s_needed = new()
    {
        // redis-cli only reads a password from its environment or its arguments, and everyone can see arguments.
        ["redis"] = ["-access.admin"],
        ["sentinel"] = ["-access.admin"],
        ["nutcracker"] = [],
        ["haproxy"] = [],
        ["exporter"] = [],
        ["zookeeper"] = [],
    };

    private readonly Marks _marks = new();
    private CliProject _project = null!;

    [LabFact]
    public async Task Up_AllTopologies_PasswordsAreOnlyWhereTheyAreNeeded()
    {
        await using var project = _project = await CliProject.CreateAsync();
        var folder = Path.GetDirectoryName(_project.StackFile)!;
        _project.Environment["TMPDIR"] = folder;
        _project.Environment["PULUMI_CONFIG_PASSPHRASE"] = _marks.New("the passphrase");
        var deployments = MarkedKeys.Deployments(path => _marks.New(path));
        foreach (var (topology, deployment) in deployments)
        {
            foreach (var (key, value) in JsonNode.Parse(s_smallest[topology])!.AsObject())
                deployment[key] = value!.DeepClone();
            // The lab's ZooKeeper has no metrics.
            if (topology != "zookeeper")
                deployment["monitoring"] = new JsonObject();
        }

        var alone = deployments["standalone"];
        await _project.KubectlAsync("create", "secret", "generic", "shop", $"--from-literal=redis={alone["password"]}");
        alone.Remove("password");
        alone["passwordSecret"] = new JsonObject { ["name"] = "shop", ["key"] = "redis" };
        deployments["cluster"]["users"]![0]!["rules"] = "~cluster:*";
        alone["image"] = Lab.OldRedisImage;
        Write(deployments);
        await RunAsync(
            true, "config", "set", "--secret", "--path", "redis.sentinel.password",
            _marks.New("an encrypted password"));
        await RunAsync(true, "up", "--yes", "--diff");

        // A rule and an image that are refused.
        var file = await File.ReadAllTextAsync(_project.StackFile);
        await File.WriteAllTextAsync(
            _project.StackFile,
            file.Replace("~cluster:*", "-nosuchcommand")
                .Replace(Lab.OldRedisImage, "docker.io/lab/NoSuchImage:1"));
        await RunAsync(false, "up", "--yes", "--skip-preview", "--continue-on-error");

        var secrets = JsonNode.Parse(await _project.KubectlAsync("get", "secrets", "-o", "json"))!;
        foreach (var secret in secrets["items"]!.AsArray())
            _marks.AddSecret(secret!);
        await CheckClusterAsync();
        await RunAsync(true, "status", "--json");
        await RunAsync(true, "stack", "output", "--json");
        await RunAsync(true, "destroy", "--yes", "--diff");
        File.Delete(_project.StackFile);
        foreach (var left in Marks.FilesIn(folder))
            _marks.Check(left, await File.ReadAllTextAsync(left));
        _marks.AssertHidden();
    }

    /// <summary>All objects but Secrets, the logs of containers and of Kubernetes itself, and all processes.</summary>
    private async Task CheckClusterAsync()
    {
        var served = await _project.KubectlAsync("api-resources", "--verbs=list", "--namespaced", "-o", "name");
        // IssuerTests adds and removes cert-manager's kind at any time.
        var kinds = served.Split('\n').Except(["secrets", "certificates.cert-manager.io"]);
        var answer = await _project.KubectlAsync("get", string.Join(',', kinds), "-o", "json");
        // Before the objects, there may be warnings about old kinds.
        var objects = JsonNode.Parse(answer[answer.IndexOf('{')..])!;
        foreach (var one in objects["items"]!.AsArray())
            _marks.Check($"{one!["kind"]} {one["metadata"]!["name"]}", one.ToJsonString());

        var pods = objects["items"]!.AsArray().Where(one => (string?)one!["kind"] == "Pod").ToList();
        var containers = pods.SelectMany(pod => pod!["status"]!["containerStatuses"]!.AsArray()).ToDictionary(
            container => ((string?)container!["containerID"] ?? "").Split('/')[^1],
            container => (string)container!["name"]!);
        foreach (var name in pods.Select(pod => (string)pod!["metadata"]!["name"]!))
            _marks.Check($"the log of {name}", await _project.KubectlAsync("logs", name, "--all-containers"));
        var everywhere = SearchOption.AllDirectories;
        foreach (var log in Directory.EnumerateFiles(Path.Combine(LabScripts.Home, "log"), "*.log", everywhere))
            _marks.Check(log, await File.ReadAllTextAsync(log));
        CheckProcesses(containers);
    }

    private void CheckProcesses(Dictionary<string, string> containers)
    {
        var seen = 0;
        foreach (var process in Directory.EnumerateDirectories("/proc").Where(one => int.TryParse(one[6..], out _)))
        {
            string Read(string file)
            {
                try
                {
                    return File.ReadAllText(Path.Combine(process, file));
                }
                catch (IOException)
                {
                    // It has ended.
                    return "";
                }
            }

            if (!containers.TryGetValue(Read("cgroup").Split('\n')[0].Split('/')[^1], out var name))
                continue;
            seen++;
            _marks.Check($"the arguments of a process in {name}", Read("cmdline"));
            _marks.Check($"the environment of a process in {name}", Read("environ"), s_needed[name]);
        }

        Assert.True(seen >= containers.Count, $"{seen} processes in {containers.Count} containers");
    }

    private void Write(Dictionary<string, JsonObject> deployments) => File.WriteAllText(_project.StackFile, $"""
        config:
          kubernetes:context: {Lab.Context}
          kubernetes:namespace: {_project.Namespace}
          redis-infra:redis: {new JsonObject(deployments.Select(
              one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value.DeepClone()))).ToJsonString()}
        """ + "\n");

    private async Task RunAsync(bool succeeds, string verb, params string[] more)
    {
        var result = await _project.RunAsync(verb, more);
        _marks.Check($"the output of {verb}", result.Output);
        Assert.True(result.Exit == 0 == succeeds, $"{verb}: exit code {result.Exit}\n{result.Output}");
    }
}
