using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Lab.Tests.Preflight;
using RedisInfra.Cli.Common;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;

namespace Lab.Tests.Harness;

/// <summary>
/// A project in a folder of its own with one stack, state of its own and a passphrase, deployed to a namespace of its
/// own. What is left in the namespace at the end goes with it.
/// </summary>
internal sealed partial class CliProject : IAsyncDisposable
{
    public const string Stack = "e2e";
    public const string Deployment = "orders";

    /// <summary>The number of resources of the stack that <see cref="Write"/> declares.</summary>
    public const string Resources = "37";

    /// <summary>Ends a command that hangs. A large stack on a busy machine may also wait for new images.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(12);
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-e2e-").FullName;
    private readonly LabNamespace _namespace = new();
    private readonly Stack<IAsyncDisposable> _owned = [];
    private KubeClient _api = null!;
    private Task<CliResult>? _outputs;
    private DateTime _stateWrittenAt;

    public string Namespace => _namespace.Name;

    public LabNamespace Place => _namespace;

    public string Folder => _folder;

    /// <summary>A folder on the lab's NFS export for this project: /export/NAMESPACE. Tests create it.</summary>
    public string NfsFolder => Path.Combine(Lab.NfsExport, Namespace);

    public IEnumerable<object> Owned => _owned;

    public string StackFile => Path.Combine(_folder, $"Pulumi.{Stack}.yaml");

    public string StateFile => Path.Combine(_folder, "state/.pulumi/stacks/redis-infra", $"{Stack}.json");

    /// <summary>Of every command; tests may change it.</summary>
    public Dictionary<string, string?> Environment { get; } = new()
    {
        ["PULUMI_CONFIG_PASSPHRASE"] = "end to end",
        ["PULUMI_CONFIG_PASSPHRASE_FILE"] = null,
        ["PULUMI_STACK"] = null,
    };

    /// <summary>The <c>redisinfra</c> that runs the commands.</summary>
    public string Tool { get; set; } = CliRun.Launcher;

    /// <summary>Whether commands go to plain <c>pulumi</c>. <see cref="UsePlainPulumiAsync"/> prepares that.</summary>
    public bool IsPlain { get; set; }

    /// <summary>
    /// What the next stack file declares for each deployment; null for the default. Most tests kill pods or have four
    /// shards, and aren't about the placement that results.
    /// </summary>
    public string? FaultTolerance { get; set; } = "none";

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
        project._api = await KubeClient.ConnectAsync(new KubeTarget(Lab.Kubeconfig, Lab.Context, project.Namespace));
        return project;
    }

    /// <summary>Writes the stack file: the default shape, small enough for several in the lab, changed as a test
    /// wants.</summary>
    /// <param name="more">Lines that the deployment has besides.</param>
    /// <param name="shards">The number of shards.</param>
    /// <param name="claims">Of the storage.</param>
    /// <param name="replicas">Of each shard.</param>
    public void Write(
        string more = "", string shards = "3", string claims = "size: 100Mi", int replicas = 1) =>
        Save($$"""
            config:
              kubernetes:context: {{Lab.Context}}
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
    public void WriteDeployment(string name, string lines) => WriteDeployments((name, lines));

    /// <summary>Writes a stack file with several deployments: their names, and the lines below each name.</summary>
    public void WriteDeployments(params IEnumerable<(string Name, string Lines)> deployments) => WriteDeployments(
        string.Join('\n', deployments.Select(entry => $"{entry.Name}:\n  {entry.Lines.Replace("\n", "\n  ")}")));

    /// <summary>Writes a stack file with these lines below <c>redis-infra:redis</c>.</summary>
    public void WriteDeployments(string lines) => Save($"""
        config:
          kubernetes:context: {Lab.Context}
          kubernetes:namespace: {Namespace}
          redis-infra:redis:
            {lines.Replace("\n", "\n    ")}
        """ + "\n");

    /// <summary>Writes a scenario's stack file as it is, but small, in this namespace, and with changes.</summary>
    public void WriteScenario(string id, params (string Text, string Other)[] changes)
    {
        var file = Path.Combine(ExampleFolder(), $"Pulumi.{id}.yaml");
        var text = SizeOfClaims().Replace(File.ReadAllText(file), "size: 100Mi");
        text = NamespaceOrPlacement().Replace(text, "");
        foreach (var (old, other) in changes)
        {
            Assert.Contains(old, text, StringComparison.Ordinal);
            text = text.Replace(old, other, StringComparison.Ordinal);
        }

        text = text.Replace("cpu: 50m, memory: 256Mi", "cpu: 20m, memory: 128Mi", StringComparison.Ordinal);
        Save(text.Replace(
            "config:\n",
            $"config:\n  kubernetes:context: {Lab.Context}\n  kubernetes:namespace: {Namespace}\n",
            StringComparison.Ordinal));
    }

    /// <inheritdoc cref="StackText.With"/>
    public void Set(string path, string? yaml) =>
        File.WriteAllText(StackFile, new StackText(File.ReadAllText(StackFile)).With(path, yaml).Text);

    /// <summary>Makes the next update restart all pods of a deployment.</summary>
    public void RequestRestart(string name) =>
        Set($"{name}.pod.annotations", $"{{ {TemplateAnnotation.RestartKey}: at-{Guid.NewGuid():N} }}");

    /// <summary>Disposes of something, such as a client or an S3 server, together with the project.</summary>
    public T Own<T>(T owned)
        where T : IAsyncDisposable
    {
        _owned.Push(owned);
        return owned;
    }

    /// <summary>From now on, commands only have the published roles.</summary>
    /// <param name="hasClusterRole">Whether they also have the optional ClusterRole.</param>
    /// <param name="place">The namespace of the Role; the project's by default.</param>
    public async Task UsePublishedRolesAsync(bool hasClusterRole, LabNamespace? place = null) =>
        Environment["KUBECONFIG"] =
            Own(await RestrictedUser.WithPublishedRolesAsync(place ?? Place, hasClusterRole)).Kubeconfig;

    public Task EnforceRestrictedPodSecurityAsync() =>
        KubectlAsync("label", "--overwrite", "namespace", Namespace, "pod-security.kubernetes.io/enforce=restricted");

    /// <summary>Starts a command for this stack. The verb may include a subcommand.</summary>
    public CliRun Start(string verb, params string[] more)
    {
        string[] words = [.. verb.Split(' '), "--cwd", _folder, "--stack", Stack, .. more];
        return IsPlain
            ? new(
                "sh", ["-c", "eval \"$(\"$0\" setup)\" && exec pulumi \"$@\"", CliRun.Launcher, .. words], Environment)
            : new(Tool, words, Environment);
    }

    /// <summary>From now on, commands go to plain <c>pulumi</c>, as in docs/reference/command-line.md.</summary>
    public async Task UsePlainPulumiAsync()
    {
        var file = Path.Combine(_folder, "Pulumi.yaml");
        await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).Replace(
            "runtime: dotnet", "runtime: { name: dotnet, options: { binary: redisinfra-stacks } }"));
        IsPlain = true;
        (await RunAsync("stack", "init")).Succeeded();
    }

    public async Task<CliResult> RunAsync(string verb, params string[] more)
    {
        await using var run = Start(verb, more);
        return await run.EndAsync(Limit);
    }

    /// <summary>Runs a command with only the kubeconfig.</summary>
    public async Task<CliResult> RunWithoutStackAsync(params string[] words)
    {
        await using var run = new CliRun(
            Tool, [.. words, "--context", Lab.Context, "-n", Namespace],
            new Dictionary<string, string?> { ["KUBECONFIG"] = Environment["KUBECONFIG"] });
        return await run.EndAsync(Limit);
    }

    public Task<CliResult> UpAsync() => RunAsync("up", "--yes", "--skip-preview");

    /// <summary>
    /// Waits until a fault has healed. After a planned operation, the first <c>status</c> must be ok instead.
    /// </summary>
    /// <returns>The result of the last try.</returns>
    public async Task<CliResult> WaitUntilHealthyAsync()
    {
        var status = new CliResult(1, "");
        await Poll.UntilAsync(
            async () => (status = await RunAsync("status")).Exit == 0, Poll.Healing, () => status.Output);
        return status;
    }

    /// <summary>A value of one of the stack's outputs; null if there is none.</summary>
    public async Task<string?> OutputAsync(string output, string key)
    {
        // Reading the outputs takes a second of CPU time, and they only change with the state.
        var stateWrittenAt = File.GetLastWriteTimeUtc(StateFile);
        if (_outputs is null || stateWrittenAt != _stateWrittenAt || !File.Exists(StateFile))
        {
            _outputs = RunAsync("stack", "output", "--json", "--show-secrets");
            _stateWrittenAt = stateWrittenAt;
        }

        var all = (await _outputs).Succeeded().Output;
        return (string?)JsonNode.Parse(all[all.IndexOf('{')..])![output]?[key];
    }

    /// <summary>The connection strings that the stack has now, by these keys.</summary>
    public async Task<Dictionary<string, string>> ConnectionStringsAsync(params string[] keys)
    {
        var connectionStrings = new Dictionary<string, string>();
        foreach (var key in keys)
            connectionStrings[key] = (await OutputAsync("connectionStrings", key))!;
        return connectionStrings;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var owned in _owned)
            await owned.DisposeAsync();
        await _api.DisposeAsync();
        await _namespace.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
        if (Directory.Exists(NfsFolder))
            await DeleteNfsFolderAsync();
    }

    /// <summary>The servers of deleted pods write their last files for another moment.</summary>
    private Task DeleteNfsFolderAsync() => Poll.UntilAsync(
        async () => await Child.RunAsync("rm", ["-rf", NfsFolder], _ => { }, CancellationToken.None) == 0,
        Poll.Healing, () => $"the deletion of {NfsFolder}");

    /// <summary>Adds the settings for placement, and allows this machine and the client outside to connect.</summary>
    private void Save(string text)
    {
        if (FaultTolerance is not null && !text.Contains("placement:", StringComparison.Ordinal))
        {
            text = BlockWithSeveralPods().Replace(text, $"$0\n$1placement: {{ faultTolerance: {FaultTolerance} }}");
            text = FlowWithSeveralPods().Replace(text, $"$0 placement: {{ faultTolerance: {FaultTolerance} }},");
        }

        File.WriteAllText(StackFile, LineOfTopology().Replace(text, "$0\n$1clients: [ { cidr: 10.250.0.0/24 } ]"));
    }

    private static string ExampleFolder([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(here, "../../../../examples/stacks"));

    [GeneratedRegex("^( +)topology: .*$", RegexOptions.Multiline)]
    private static partial Regex LineOfTopology();

    [GeneratedRegex("^( +)topology: (?:cluster|sentinel|twemproxy|zookeeper)$", RegexOptions.Multiline)]
    private static partial Regex BlockWithSeveralPods();

    [GeneratedRegex("topology: (?:cluster|sentinel|twemproxy|zookeeper),")]
    private static partial Regex FlowWithSeveralPods();

    [GeneratedRegex(@"^ +(?:namespace|createNamespace|placement): .*\n", RegexOptions.Multiline)]
    private static partial Regex NamespaceOrPlacement();

    [GeneratedRegex(@"size: \d+Gi")]
    private static partial Regex SizeOfClaims();
}
