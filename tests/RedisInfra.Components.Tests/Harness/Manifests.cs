using System.Text.RegularExpressions;
using Pulumi.Testing;
using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>
/// What variants of components declare, as files for people: the default of each topology whole, and the others as
/// their difference from it. Scripts, passwords and digests show as their place only.
/// </summary>
internal sealed partial class Manifests(params string[] passwords)
{
    /// <summary>Where a script is, by its text.</summary>
    private static readonly Dictionary<string, string> s_scripts =
        PodScripts.All.ToDictionary(script => script.Value, script => script.Key);

    private readonly List<Manifest> _shown = [];

    /// <summary>By their path.</summary>
    public Dictionary<string, string> Files { get; } = [];

    /// <param name="topology">Its variant "default" comes first.</param>
    /// <param name="variant">One of the topology's.</param>
    /// <param name="run">What declared it.</param>
    public void Add(string topology, string variant, ClusterRun run)
    {
        var all = Read(topology, variant, run);
        if (variant == "default")
        {
            Files.Add($"{topology}/{variant}.yaml", string.Join(
                "---\n", all.Select(one => $"# {one.Title}\n{one.Yaml}")));
        }
        else
        {
            Files.Add($"{topology}/{variant}.diff", ManifestDifference.Of($"{topology}/default", all, _shown));
        }

        _shown.AddRange(all);
    }

    private List<Manifest> Read(string topology, string variant, ClusterRun run)
    {
        var requests = run.Mocks.Requests.OrderBy(request => request.Name, StringComparer.Ordinal)
            .ToLookup(request => request.Type is "redisinfra:index:RedisCluster" or "redisinfra:index:TwemproxyPool"
                or "redisinfra:index:RedisStandalone" or "redisinfra:index:RedisSentinel"
                or "redisinfra:index:ZookeeperEnsemble");
        var components = requests[true].Select(request => request.Name!).ToList();
        return requests[false]
            .Select(request => new Manifest(
                $"{topology}/{variant}",
                components.Last(name => request.Name!.StartsWith(name, StringComparison.Ordinal)),
                request.Type![(request.Type!.LastIndexOf(':') + 1)..],
                request.Name!,
                YamlOf(request)))
            .OrderBy(one => one.Kind, StringComparer.Ordinal)
            .ToList();
    }

    /// <summary>
    /// The declaration of the Preflight is left out, because the HealthCheck has the same one. So is the footprint of
    /// the HealthCheck, which FootprintTests compares with the workloads, and the input "template" of the DataCheck
    /// and the Rollout, which is the one of the workload. The lock of restores has the Job of a declared restore.
    /// The owners repeat the names of the resources.
    /// </summary>
    private string YamlOf(MockResourceArgs request) => passwords.Aggregate(
        Digest().Replace(
            ManifestYaml.WriteCompact(
                request.Inputs.RemoveRange(RepeatedInputsOf(request)), script => s_scripts[script]),
            "(digest)"),
        (yaml, password) => yaml.Replace($"'{password}'", password).Replace(password, "(the password)"));

    private static string[] RepeatedInputsOf(MockResourceArgs request) => request.Type switch
    {
        "redisinfra:index:DataCheck" or "redisinfra:index:Rollout" => ["template"],
        _ when request.Inputs.GetValueOrDefault("kind") is RestoreSpec.LockKind => ["job", "spec"],
        _ => ["declaration", "footprint", "__owners"],
    };

    /// <summary>They change with every script, and would show that again in all variants.</summary>
    [GeneratedRegex("""(?<=-config-|config-digest: |version: )"?[0-9a-f]{10,16}"?|"?(?<![-\w])[0-9a-f]{16}\b"?""")]
    private static partial Regex Digest();
}
