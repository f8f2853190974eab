using System.Text.RegularExpressions;
using RedisInfra.Client;

namespace Kubernetes.Tests.Reliability;

/// <summary>
/// 50 random changes of running deployments with keys. Each time, the restarts, the lost keys and the failed commands
/// are those that the preview has announced.
/// </summary>
[Trait("Category", "Soak")]
public sealed partial class RandomChangeTests
{
    private const string ValueBytes = "60000";
    private static readonly int[] s_keys = [.. Enumerable.Range(0, 300)];

    /// <summary>Keys of the stack file with their values; the first is that at the start.</summary>
    private static readonly Dictionary<string, string[]> s_servers = new()
    {
        ["resources"] =
        [
            "{ cpu: 10m, memory: 192Mi }", "{ cpu: 10m, memory: 64Mi }", "{ cpu: 10m, memory: 96Mi }",
            "{ cpu: 15m, memory: 256Mi }",
        ],
        ["maxMemoryPercent"] = ["30", "10", "40"],
        ["maxMemoryPolicy"] = ["noeviction", "allkeys-lru", "volatile-lru"],
        ["persistence"] =
            ["{}", "{ appendOnly: off }", "{ snapshots: false }", "{ appendOnly: off, snapshots: false }"],
        ["config"] = ["{}", "{ slowlog-max-len: 7 }", "{ databases: 2 }", "{ repl-backlog-size: 1gb }"],
        ["storage"] = ["{ claims: { size: 200Mi } }", "{ claims: { size: 200Mi, retentionPolicy: Delete } }"],
    };

    private static readonly Dictionary<string, string[]> s_deployments = new()
    {
        ["image"] = [Lab.OldRedisImage, RedisInfra.Components.Images.Redis],
        ["pod"] = ["{}", "{ labels: { a: b } }", "{ priorityClass: missing }", "{ nodeSelector: { no: node } }"],
        ["systemUsersRevision"] = ["a", "b", "c"],
    };

    /// <param name="topology">The topology.</param>
    /// <param name="changes">The number of changes, and the seed.</param>
    /// <param name="size">The key of its size, with its values.</param>
    [LabTheory(Timeout = 45 * 60 * 1000)]
    [InlineData("standalone", 20, "")]
    [InlineData("sentinel", 9, "replicasPerShard 1 2")]
    [InlineData("cluster", 10, "shards 3 4")]
    [InlineData("twemproxy", 11, "shards 2 1 3")]
    public async Task Up_RandomChanges_DoWhatThePreviewSaid(string topology, int changes, string size)
    {
        await using var project = await CliProject.CreateAsync();
        var (random, choices) = (new Random(changes), s_servers.Concat(s_deployments).ToDictionary());
        if (size.Split(' ') is [var name, _, ..] words)
            choices[name] = words[1..];
        var declared = choices.ToDictionary(choice => choice.Key, choice => choice.Value[0]);
        Write(project, topology, declared);
        (await project.UpAsync()).Succeeded();
        await using var application = await ClientApp.InsideAsync(
            project, topology == "twemproxy" ? "q/q" : "q", TimeSpan.FromMilliseconds(200));
        var wrong = new List<string>();

        for (var number = 1; number <= changes; number++)
        {
            var (key, values) = choices.ElementAt(random.Next(choices.Count));
            var others = values.Except([declared[key]]).ToList();
            var next = new Dictionary<string, string>(declared) { [key] = others[random.Next(others.Count)] };
            Console.WriteLine($"{topology} {number}: {key}: {next[key]}");
            var outcome = await ChangeAsync(project, application, topology, next);
            if (outcome is { Result.Exit: 2, Surprises: [] }
                && Consent().Match(outcome.Result.Output) is { Success: true } consent)
            {
                next["allowDataLoss"] = consent.Groups[1].Value;
                outcome = await ChangeAsync(project, application, topology, next);
            }

            Console.WriteLine($"    {outcome}");
            if (outcome.Surprises is not [])
                wrong.Add($"change {number}: {outcome}\n{outcome.Result.Output}");
            declared = outcome.Result.Exit == 0 ? next : declared;
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    private static async Task<Outcome> ChangeAsync(
        CliProject project, ClientApp application, string topology, Dictionary<string, string> declared)
    {
        await OnKeysAsync(project, topology, s_keys, "SETRANGE", $"{int.Parse(ValueBytes) - 1}", "x");
        // A full server evicts keys or refuses writes without any change.
        if (await OnKeysAsync(project, topology, s_keys, "STRLEN") < s_keys.Length)
            await OnKeysAsync(project, topology, s_keys.Where(key => key % 2 == 0), "DEL");
        var (keys, pods) = (await OnKeysAsync(project, topology, s_keys, "STRLEN"), await StartsAsync(project));
        var before = await SettledAsync(application);
        Write(project, topology, declared);

        var result = await project.RunAsync("up", "--yes");

        var (seen, now) = (await SettledAsync(application), await StartsAsync(project));
        return new Outcome(result)
        {
            Restarts = pods.Count(pod => now.TryGetValue(pod.Key, out var start) ? start != pod.Value
                : pod.Key.Contains("proxy", StringComparison.Ordinal)),
            IsUnsaved = declared["persistence"] == s_servers["persistence"][^1],
            Lost = keys - await OnKeysAsync(project, topology, s_keys, "STRLEN"),
            Failed = seen.Failed - before.Failed,
        };
    }

    /// <summary>A failed command only counts once it has worked, so this waits for more writes.</summary>
    private static async Task<Report> SettledAsync(ClientApp application)
    {
        var writes = (await application.ReportAsync()).Writes;
        await Poll.UntilAsync(
            async () => (await application.ReportAsync()).Writes > writes + 100, Poll.Healing, () => "more writes");
        return await application.ReportAsync();
    }

    /// <summary>The number of keys for which some server answers with the length of their values.</summary>
    private static async Task<int> OnKeysAsync(
        CliProject project, string topology, IEnumerable<int> keys, string command, params string[] more)
    {
        var (found, password) = (new HashSet<int>(), await project.SecretAsync("q-auth", "password"));
        var pods = await project.PodsAsync();
        var servers = topology == "twemproxy"
            ? pods.Where(pod => !Server().IsMatch(pod.Name)).Take(1) : pods.Where(pod => Server().IsMatch(pod.Name));
        foreach (var pod in servers)
        {
            await using var client = new ProxyClient(pod.Address, topology == "twemproxy" ? 22121 : 6379, password);
            foreach (var key in keys)
            {
                if (await client.AskAsync([command, $"large:{key}", .. more]) == ValueBytes)
                    found.Add(key);
            }
        }

        return found.Count;
    }

    /// <summary>The uid and the restarts of each pod. A proxy that restarts gets another name.</summary>
    private static async Task<Dictionary<string, string>> StartsAsync(CliProject project) =>
        (await project.KubectlAsync(
            "get", "pods", "-o", "jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} "
            + "{.status.containerStatuses[*].restartCount};{end}"))
        .Split(';', StringSplitOptions.RemoveEmptyEntries).ToDictionary(line => line.Split(' ')[0]);

    private static void Write(CliProject project, string topology, Dictionary<string, string> declared)
    {
        var parts = declared.ToLookup(one => s_deployments.ContainsKey(one.Key), one => $"{one.Key}: {one.Value}");
        var servers = string.Join('\n', parts[false]);
        project.WriteDeployment("q", $"topology: {topology}\n{string.Join('\n', parts[true])}\n" + topology switch
        {
            "sentinel" => $"proxy: none\nsentinelResources: {{ cpu: 10m, memory: 48Mi }}\n{servers}",
            "cluster" => $"replicasPerShard: 0\n{servers}",
            "twemproxy" => $"pools:\n  q:\n    {servers.Replace("\n", "\n    ")}",
            _ => servers,
        });
    }

    [GeneratedRegex(@"To accept the loss of .*?, add (change-\w+)")]
    private static partial Regex Consent();

    [GeneratedRegex(@"^q(-q)?(-\d)+$")]
    private static partial Regex Server();

    [GeneratedRegex(@"^    (data-loss|unknown|data|restart|replace|drift): q: ", RegexOptions.Multiline)]
    private static partial Regex Effect();

    private sealed record Outcome(CliResult Result)
    {
        public int Restarts { get; init; }

        public int Lost { get; init; }

        /// <summary>Without persistence, a server still loads its last files. Nothing promises that.</summary>
        public bool IsUnsaved { get; init; }

        /// <summary>Commands of the application that failed more than once.</summary>
        public long Failed { get; init; }

        public string[] Surprises =>
        [
            .. new Dictionary<string, bool>
            {
                ["up has failed after its preview"] = Result.Exit is not (0 or 2),
                ["pods have restarted"] = Restarts > 0 && !Announced("restart"),
                ["no pod has restarted"] = Restarts == 0 && Announced("restart"),
                ["keys are lost"] = Lost > 0 && !Announced("data-loss"),
                ["no key is lost"] = Lost == 0 && Announced("data-loss") && !IsUnsaved,
                ["commands have failed"] = Failed > 0 && !Announced("restart") && !Announced("data"),
            }.Where(one => one.Value).Select(one => one.Key),
        ];

        private string[] Effects =>
            Result.Exit == 2 ? [] : [.. Effect().Matches(Result.Output).Select(match => match.Groups[1].Value)];

        public override string ToString() => $"exit code {Result.Exit}, effects [{string.Join(", ", Effects)}], "
            + $"{Restarts} restarts, {Lost} keys lost, {Failed} commands failed; {string.Join(", ", Surprises)}";

        private bool Announced(string effect) => Effects.Contains(effect);
    }
}
