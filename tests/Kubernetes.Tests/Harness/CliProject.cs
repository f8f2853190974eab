using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Kubernetes.Tests.Harness;

/// <summary>
/// A project in a folder of its own with one stack, state of its own and a passphrase, deployed to a namespace of its
/// own. What is left in the namespace at the end goes with it.
/// </summary>
internal sealed partial class CliProject : IAsyncDisposable
{
    public const string Stack = "e2e";
    public const string Deployment = "orders";

    /// <summary>The number of resources of the stack that <see cref="Write"/> declares.</summary>
    public const string Resources = "34";
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-e2e-").FullName;
    private readonly LabNamespace _namespace = new();
    private bool _isPlain;

    public string Namespace => _namespace.Name;

    public string StackFile => Path.Combine(_folder, $"Pulumi.{Stack}.yaml");

    public string StateFile => Path.Combine(_folder, "state/.pulumi/stacks/redis-infra", $"{Stack}.json");

    /// <summary>Of every command; tests may change it.</summary>
    public Dictionary<string, string?> Environment { get; } = new()
    {
        ["PULUMI_CONFIG_PASSPHRASE"] = "end to end",
        ["PULUMI_CONFIG_PASSPHRASE_FILE"] = null,
        ["PULUMI_STACK"] = null,
    };

    public static async Task<CliProject> CreateAsync()
    {
        var project = new CliProject();
        Directory.CreateDirectory(Path.Combine(project._folder, "state"));
        project.Environment["PULUMI_BACKEND_URL"] = "file://" + Path.Combine(project._folder, "state");
        project.Environment["KUBECONFIG"] = Lab.Kubeconfig;
        await File.WriteAllTextAsync(
            Path.Combine(project._folder, "Pulumi.yaml"), $$"""
                name: redis-infra
                runtime: dotnet
                config:
                  redis-infra:images: { value: { twemproxy: "{{Lab.TwemproxyImage}}" } }
                """);
        project.Write();
        await project._namespace.InitializeAsync();
        return project;
    }

    /// <summary>Writes the stack file: the default shape, small enough for several in the lab, changed as a test
    /// wants.</summary>
    /// <param name="more">Lines that the deployment has besides.</param>
    /// <param name="shards">As text, so that it can be wrong.</param>
    /// <param name="claims">Of the storage.</param>
    /// <param name="context">Of the kubeconfig.</param>
    /// <param name="replicas">Of each shard.</param>
    public void Write(
        string more = "", string shards = "3", string claims = "size: 100Mi", string context = Lab.Context,
        int replicas = 1) =>
        Save($$"""
            config:
              kubernetes:context: {{context}}
              kubernetes:namespace: {{Namespace}}
              redis-infra:redis:
                {{Deployment}}:
                  topology: cluster
                  shards: {{shards}}
                  replicasPerShard: {{replicas}}
                  storage: { claims: { {{claims}} } }
                  resources: { cpu: 20m, memory: 128Mi }
                  {{more}}
            """ + "\n");

    /// <summary>Writes a stack file with one deployment of any kind.</summary>
    /// <param name="name">The deployment's.</param>
    /// <param name="lines">What stands below its name.</param>
    public void WriteDeployment(string name, string lines) =>
        WriteDeployments($"{name}:\n  {lines.Replace("\n", "\n  ")}");

    /// <summary>Writes a stack file with these lines below <c>redis-infra:redis</c>.</summary>
    public void WriteDeployments(string lines) => Save($"""
        config:
          kubernetes:context: {Lab.Context}
          kubernetes:namespace: {Namespace}
          redis-infra:redis:
            {lines.Replace("\n", "\n    ")}
        """ + "\n");

    /// <summary>Writes a scenario's stack file as it is, but small, and changed as a test wants.</summary>
    public void WriteScenario(string id, params (string Text, string Other)[] changes)
    {
        var file = Path.Combine(ExampleFolder(), $"Pulumi.{id}.yaml");
        var text = SizeOfClaims().Replace(File.ReadAllText(file), "size: 100Mi");
        foreach (var (old, other) in changes.Append(("cpu: 50m, memory: 256Mi", "cpu: 20m, memory: 128Mi")))
        {
            Assert.Contains(old, text, StringComparison.Ordinal);
            text = text.Replace(old, other, StringComparison.Ordinal);
        }

        Save(text.Replace(
            "config:\n",
            $"config:\n  kubernetes:context: {Lab.Context}\n  kubernetes:namespace: {Namespace}\n",
            StringComparison.Ordinal));
    }

    public CliRun Start(string verb, params string[] more) => StartOn(Stack, verb, more);

    public CliRun StartOn(string stack, string verb, params string[] more)
    {
        string[] words = [verb, "--cwd", _folder, "--stack", stack, .. more];
        return _isPlain
            ? new(
                "sh", ["-c", "eval \"$(\"$0\" setup)\" && exec pulumi \"$@\"", CliRun.Launcher, .. words], Environment)
            : new(CliRun.Launcher, words, Environment);
    }

    /// <summary>From now on, commands go to plain <c>pulumi</c>, as in docs/reference/command-line.md.</summary>
    public async Task UsePlainPulumiAsync()
    {
        var file = Path.Combine(_folder, "Pulumi.yaml");
        await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).Replace(
            "runtime: dotnet", "runtime: { name: dotnet, options: { binary: redisinfra-stacks } }"));
        _isPlain = true;
        (await RunAsync("stack", "init")).Succeeded();
    }

    public async Task<CliResult> RunAsync(string verb, params string[] more)
    {
        await using var run = Start(verb, more);
        return await run.EndAsync(Limit);
    }

    public Task<CliResult> UpAsync() => RunAsync("up", "--yes", "--skip-preview");

    /// <summary>A value of one of the stack's outputs; null if there is none.</summary>
    public async Task<string?> OutputAsync(string output, string key)
    {
        var all = (await RunAsync("stack", "output", "--json", "--show-secrets")).Succeeded().Output;
        return (string?)JsonNode.Parse(all[all.IndexOf('{')..])![output]?[key];
    }

    public Task<string> KubectlAsync(params string[] arguments) => _namespace.KubectlAsync(arguments);

    /// <summary>Runs a script in the container of a Redis server.</summary>
    public Task<string> ShellAsync(string pod, string script) =>
        KubectlAsync("exec", pod, "-c", "redis", "--", "sh", "-c", script);

    /// <summary>Sends a command to the server in a pod, as its administrator.</summary>
    public Task<string> RedisAsync(string pod, string command) =>
        ShellAsync(pod, $"sh /etc/redisinfra/cli.sh {command}");

    /// <summary>The uid of a pod; "" if it doesn't exist.</summary>
    public Task<string> UidAsync(string pod) =>
        KubectlAsync("get", "pod", pod, "--ignore-not-found", "-o", "jsonpath={.metadata.uid}");

    /// <summary>
    /// Deletes pods, and waits until they are gone. kubectl's own wait can miss that and never end, if a StatefulSet
    /// creates a pod again at once.
    /// </summary>
    /// <param name="which">What follows "kubectl delete pod". Options with two dashes don't select pods.</param>
    public async Task DeletePodsAsync(params string[] which)
    {
        var deleted = await UidsAsync([.. which.Where(word => !word.StartsWith("--", StringComparison.Ordinal))]);
        await KubectlAsync(["delete", "pod", .. which, "--wait=false"]);
        await Poll.UntilAsync(
            async () => !deleted.Intersect(await UidsAsync([])).Any(), Poll.Healing,
            () => $"the end of pods {string.Join(' ', which)}");

        async Task<string[]> UidsAsync(string[] pods) =>
            (await KubectlAsync(["get", "pod", .. pods, "--ignore-not-found", "-o", "jsonpath={..metadata.uid}"]))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>The folder of a pod's volume on this machine.</summary>
    public async Task<string> VolumeAsync(string pod)
    {
        // The claim of a single server has the name of the deployment.
        var volume = await KubectlAsync(
            "get", "pvc", $"data-{pod}", $"{Deployment}-data", "--ignore-not-found", "-o", "jsonpath={..volumeName}");
        return await KubectlAsync("get", "pv", volume, "-o", "jsonpath={.spec.local.path}");
    }

    /// <summary>The address of a Service.</summary>
    public Task<string> AddressAsync(string service) =>
        KubectlAsync("get", "service", service, "-o", "jsonpath={.spec.clusterIP}");

    /// <summary>A value of a Secret.</summary>
    public async Task<string> SecretAsync(string secret, string key)
    {
        var data = await KubectlAsync("get", "secret", secret, "-o", $"jsonpath={{.data.{key}}}");
        return Encoding.UTF8.GetString(Convert.FromBase64String(data));
    }

    /// <summary>A client of a deployment's Service.</summary>
    public async Task<ProxyClient> ConnectAsync(string deployment, int port) =>
        new(await AddressAsync(deployment), port, await SecretAsync($"{deployment}-auth", "password"));

    /// <summary>The pods with these labels that aren't going and have an address.</summary>
    public async Task<IReadOnlyList<LivePod>> PodsAsync(string labels = "")
    {
        var list = JsonNode.Parse(await KubectlAsync("get", "pods", "-l", labels, "-o", "json"))!;
        return
        [
            .. list["items"]!.AsArray()
                .Where(pod => pod!["metadata"]!["deletionTimestamp"] is null && pod["status"]!["podIP"] is not null)
                .Select(pod => new LivePod(
                    (string)pod!["metadata"]!["name"]!, (string)pod["metadata"]!["uid"]!,
                    (string)pod["status"]!["podIP"]!,
                    pod["status"]!["conditions"]!.AsArray().Any(
                        c => (string?)c!["type"] == "Ready" && (string?)c["status"] == "True"))),
        ];
    }

    /// <summary>The ids and restarts of all pods: the same text as long as none is replaced or restarts.</summary>
    public Task<string> PodStartsAsync() => KubectlAsync(
        "get", "pods", "-o",
        "jsonpath={range .items[*]}{.metadata.uid} {.status.containerStatuses[*].restartCount};{end}");

    /// <summary>All objects that a deployment could have made, "kind/name" -> (uid, resourceVersion).</summary>
    public async Task<Dictionary<string, (string Uid, string Version)>> ObjectsAsync()
    {
        const string Kinds = "pods,services,configmaps,secrets,serviceaccounts,persistentvolumeclaims,statefulsets,"
            + "poddisruptionbudgets,networkpolicies,deployments,jobs";
        var list = JsonNode.Parse(await KubectlAsync("get", Kinds, "-o", "json"))!;
        return list["items"]!.AsArray().Where(o => !IsKubernetesOwn(o!)).ToDictionary(
            o => $"{o!["kind"]}/{o["metadata"]!["name"]}",
            o => ((string)o!["metadata"]!["uid"]!, (string)o["metadata"]!["resourceVersion"]!));
    }

    public async ValueTask DisposeAsync()
    {
        await _namespace.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Allows this machine and the client outside to connect.</summary>
    private void Save(string text) =>
        File.WriteAllText(StackFile, LineOfTopology().Replace(text, "$0\n$1clients: [ { cidr: 10.250.0.0/24 } ]"));

    private static string ExampleFolder([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(here, "../../../../examples/stacks"));

    [GeneratedRegex("^( +)topology: .*$", RegexOptions.Multiline)]
    private static partial Regex LineOfTopology();

    [GeneratedRegex(@"size: \d+Gi")]
    private static partial Regex SizeOfClaims();

    // Every namespace has them from the start.
    private static bool IsKubernetesOwn(JsonNode o) => (string?)o["metadata"]!["name"] is { } name
        && (name is "kube-root-ca.crt" or "default" || name.StartsWith("default-token-", StringComparison.Ordinal));
}
