using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s.Models;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Releases;
using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace RedisInfra.Kubernetes.Takeover;

/// <summary>Reads Helm releases from the Secrets in which Helm 3 and 4 store them. It doesn't need Helm.</summary>
public static partial class HelmSecrets
{
    /// <summary>Reads a release. If that fails, the result says why.</summary>
    public static async Task<HelmRelease> ReadReleaseAsync(
        this IKubeClient client, string @namespace, string name, CancellationToken cancellationToken)
    {
        try
        {
            var secrets = await client.ListAsync<V1Secret>(@namespace, $"owner=helm,name={name}", cancellationToken);
            return Read(@namespace, name, secrets);
        }
        catch (KubeException failure)
        {
            return new(@namespace, name, []) { ReadFailure = failure.Message.TrimEnd('.') };
        }
    }

    /// <summary>Reads the releases of the workloads that a takeover has recorded.</summary>
    public static async Task<IReadOnlyList<ReleaseContents>> ReadReleasesAsync(
        this IKubeClient client, string @namespace, IReadOnlyList<OldWorkload> workloads,
        CancellationToken cancellationToken)
    {
        var servers = workloads.Select(workload => new ObjectName(workload.Kind, workload.Name)).ToList();
        var installedByHelm = workloads.Where(workload => workload.Release is not null);
        List<ReleaseContents> releases = [];
        foreach (var workload in installedByHelm.DistinctBy(workload => workload.Release))
            releases.Add(new(await ReadReleaseOfAsync(client, @namespace, workload, cancellationToken), servers));
        return releases;
    }

    internal static HelmRelease Read(string @namespace, string name, IEnumerable<V1Secret> secrets)
    {
        try
        {
            return new(@namespace, name, [.. secrets.Select(ReadRevision).OrderBy(revision => revision.Number)]);
        }
        catch (Exception failure) when (failure
            is FormatException or InvalidDataException or JsonException or YamlException or InvalidOperationException)
        {
            // A parser's message may quote a password.
            return new(@namespace, name, []) { ReadFailure = "one of its Secrets has an unknown format" };
        }
    }

    /// <summary>The workload is read first, because its release may be in another namespace.</summary>
    private static async Task<HelmRelease> ReadReleaseOfAsync(
        IKubeClient client, string @namespace, OldWorkload workload, CancellationToken cancellationToken)
    {
        try
        {
            var live = await client.GetAsync(
                Kinds.ApiVersionOf(workload.Kind), workload.Kind, @namespace, workload.Name, cancellationToken);
            var annotated = live is null ? null : LiveObjects.Read(live).Release?.Namespace;
            return await client.ReadReleaseAsync(annotated ?? @namespace, workload.Release!, cancellationToken);
        }
        catch (KubeException failure)
        {
            return new(@namespace, workload.Release!, []) { ReadFailure = failure.Message.TrimEnd('.') };
        }
    }

    /// <summary>Helm compresses the JSON of a revision, and encodes it once more than Kubernetes does.</summary>
    private static ReleaseRevision ReadRevision(V1Secret secret)
    {
        var compressed = Convert.FromBase64String(secret.Strings().GetValueOrDefault("release", ""));
        using var json = new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress);
        var release = JsonNode.Parse(json);
        if ((int?)release?["version"] is not { } number || (string?)release["info"]?["status"] is not { } status)
            throw new FormatException();

        var chart = release["chart"]?["metadata"];
        var dependencies = (chart?["dependencies"] as JsonArray ?? []).Select(dependency => new ChartDependency(
            $"{dependency?["alias"] ?? dependency?["name"]}", $"{dependency?["condition"]}"));
        return new(number, status, [.. ReadManifest($"{release["manifest"]}")])
        {
            ChartVersion = $"{chart?["version"]}",
            Dependencies = [.. dependencies],
            Secret = (secret.Name(), secret.Uid()),
        };
    }

    private static IEnumerable<RenderedObject> ReadManifest(string manifest)
    {
        // Unlike YamlStream, this accepts a key twice, as Helm does.
        var yaml = new DeserializerBuilder().Build();
        foreach (var document in DocumentStart().Split(manifest))
        {
            if (yaml.Deserialize<object?>(document) is not { } root)
                continue;

            var id = new ObjectName($"{At(root, "kind")}", $"{At(root, "metadata", "name")}");
            var containers = At(root, "spec", "template", "spec", "containers") as List<object> ?? [];
            yield return new($"{At(root, "apiVersion")}", id, SourceLine().Match(document).Groups[1].Value)
            {
                Namespace = At(root, "metadata", "namespace") is string { Length: > 0 } declared ? declared : null,
                Images = [.. containers.Select(container => $"{At(container, "image")}")],
            };
        }
    }

    private static object? At(object? node, params string[] keys) =>
        keys.Aggregate(node, (map, key) => (map as Dictionary<object, object>)?.GetValueOrDefault(key));

    [GeneratedRegex(@"^---(?=\s|$)", RegexOptions.Multiline)]
    private static partial Regex DocumentStart();

    [GeneratedRegex(@"^# Source: (\S+)", RegexOptions.Multiline)]
    private static partial Regex SourceLine();
}
