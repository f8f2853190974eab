using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Upgrades;

/// <summary>The Secrets and ConfigMaps that a baseline has left in Kubernetes.</summary>
[Trait("Category", "Default")]
public sealed class StoredObjectsTests
{
    private const string Generated = "cache-generated";

    /// <summary>Applications read these Secrets, and running pods mount single keys of NAME-access.</summary>
    [Theory, Topologies]
    public async Task Up_WithTheGeneratedValuesOfABaseline_WritesTheSameKeysAndLogins(string topology)
    {
        foreach (var recorded in await ReadAsync(topology))
        {
            var stack = StackWithValuesOf(recorded, topology);

            await stack.UpAsync();

            Assert.Empty(LoginsIn(recorded).Except(LoginsIn(stack.Cluster.OfKind(Kinds.Secret))));
        }
    }

    [Theory, Topologies]
    public async Task Up_OverTheObjectsOfABaseline_ReadsThem_AndLocksNobodyOut(string topology)
    {
        foreach (var recorded in await ReadAsync(topology))
        {
            var stack = StackWithValuesOf(recorded, topology);
            await stack.UpAsync();
            Put(stack, recorded);
            var releases = await ReleasesOf(stack).ReadAsync(default);
            var record = DeclarationRecord.From(stack.Cluster.Find("ConfigMap", "cache-declaration"));

            var messages = await stack.UpAsync();

            Assert.DoesNotContain("lockout", messages);
            Assert.Empty(LoginsIn(recorded).Except(LoginsIn(stack.Cluster.OfKind(Kinds.Secret))));
            Assert.Equal((false, true), (releases.IsReleased("cache"), releases.IsReleased("removed")));
            Assert.Equal(["data-cache-drained", "log-cache-drained"], releases.Drained["cache-drained"]);
            Assert.True(record is { IsComplete: true, Entries.Count: > 0 });
            Assert.All(
                record.Entries.Values, json => Assert.True(Document.Read<RecordedResource>(json).Value!.IsReadable()));
        }
    }

    private static string SettingsOf(string topology) =>
        topology is "twemproxy" or "zookeeper" ? "tls: {}" : "tls: {}, users: [{ name: app }]";

    /// <summary>It has the date of the recording, because a certificate is renewed before it expires.</summary>
    private static FakeStack StackWithValuesOf(List<JsonObject> recorded, string topology)
    {
        var generated = recorded.Single(stored => stored.Name() == Generated);
        var recordedAt = DateTimeOffset.Parse($"{generated["metadata"]!["creationTimestamp"]}");
        var stack = new FakeStack(topology, SettingsOf(topology)) { Now = recordedAt.AddMinutes(1) };
        Put(stack, [generated]);
        return stack;
    }

    private static async Task<List<List<JsonObject>>> ReadAsync(string topology)
    {
        var sample = $"objects/{topology}.jsonl";
        await Baseline.RecordAsync(sample, () => DeployAsync(topology));
        return [.. Baseline.Samples(sample).Select(file => File.ReadLines(file).Select(Parse).ToList())];

        static JsonObject Parse(string line) => JsonNode.Parse(line)!.AsObject();
    }

    private static async Task<IEnumerable<string>> DeployAsync(string topology)
    {
        var stack = new FakeStack(topology, SettingsOf(topology)) { Generate = name => $"recorded-for-{name}" };
        await stack.UpAsync();
        await ReleasesOf(stack).ChangeAsync(
            [PodReleases.Release("cache-drained", ["data-cache-drained", "log-cache-drained"])], default);

        // An immutable Secret has the agent or a configuration. Each version writes its own, under another name.
        return stack.Cluster.OfKind(Kinds.Secret).Concat(stack.Cluster.OfKind("ConfigMap"))
            .Where(stored => stored["immutable"] is null).Select(stored => stored.ToJsonString());
    }

    private static ReleaseRecord ReleasesOf(FakeStack stack) =>
        new(stack.Cluster.Environment(), KubernetesSettings.In(stack.State["cache-preflight"].Inputs)!);

    private static void Put(FakeStack stack, IEnumerable<JsonObject> objects)
    {
        foreach (var stored in objects.Select(stored => stored.DeepClone().AsObject()))
        {
            if (stack.Cluster.Find(stored.Kind(), stored.Name()) is { } existing)
                stored["metadata"]!["uid"] = existing.Uid();
            stack.Cluster.Objects[FakeKubernetes.KeyOf(stored)] = stored;
        }
    }

    /// <summary>Each key of the Secrets, with what its value says about logging in.</summary>
    private static IEnumerable<string> LoginsIn(IEnumerable<JsonObject> objects) =>
        from secret in objects
        where secret.Kind() == Kinds.Secret
        from entry in secret.SecretTexts()
        from login in LoginsIn(secret.Name(), entry.Key, entry.Value).Prepend("")
        select $"{secret.Name()} {entry.Key} {login}";

    /// <summary>Settings and ACL rules may change from one release to the next, and passwords may not.</summary>
    private static IEnumerable<string> LoginsIn(string secret, string key, string value)
    {
        if (value.StartsWith("user ", StringComparison.Ordinal))
        {
            return
                from words in value.Split('\n').Select(line => line.Split(' '))
                from word in words
                where word is "on" or ['#', ..]
                select $"{words[1]} {word}";
        }

        var isSetting = key.EndsWith("settings", StringComparison.Ordinal) || key is "revision" or "ports";
        var isForApplications = secret is "cache-auth" or "cache-users" || secret.StartsWith("cache-binding");
        return isForApplications || secret == Generated || (secret == "cache-access" && !isSetting) ? [value] : [];
    }
}
