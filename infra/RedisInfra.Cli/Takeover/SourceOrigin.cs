using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Leftovers;
using RedisInfra.Model.Takeover.Releases;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Takeover;

/// <summary>What has installed the source of a takeover. That decides the steps after the switch.</summary>
/// <param name="Releases">The Helm releases of its workloads.</param>
/// <param name="Controllers">What else manages its workloads, such as "Argo CD".</param>
internal sealed record SourceOrigin(IReadOnlyList<ReleaseContents> Releases, IReadOnlyList<string> Controllers)
{
    public static SourceOrigin None { get; } = new([], []);

    /// <summary>Why the workloads couldn't be read; null if they were read.</summary>
    public string? ReadFailure { get; init; }

    public static async Task<SourceOrigin> ReadAsync(
        KubeClient client, PodDirectory directory, Installation source, CancellationToken cancellationToken)
    {
        IReadOnlyList<LiveObject> objects;
        try
        {
            var kinds = LiveObjects.UsualKinds.Where(
                type => type.Kind is Kinds.Pod or Kinds.StatefulSet or Kinds.Deployment);
            objects = await client.ListLiveAsync(directory.Namespace, kinds, cancellationToken);
        }
        catch (KubeException failure)
        {
            return None with { ReadFailure = failure.Message.TrimEnd('.') };
        }

        var pods = source.Servers.Select(server => new ObjectName(Kinds.Pod, server.Location.Host)).ToHashSet();
        var servers = objects.Where(item => pods.Contains(item.Id)).Select(pod => pod.Owner ?? pod.Id).ToList();
        var workloads = objects.Where(item => servers.Contains(item.Id)).ToList();
        List<ReleaseContents> releases = [];
        foreach (var (@namespace, name) in workloads.Select(item => item.Release).OfType<(string, string)>().Distinct())
            releases.Add(new(await client.ReadReleaseAsync(@namespace, name, cancellationToken), servers));

        var controllers = workloads.Select(
            item => item.Owner is { } owner ? $"The operator of the {owner}" : item.Controller);
        return new(releases, [.. controllers.OfType<string>().Distinct()]);
    }

    /// <summary>The lines that say what was found, and the numbered steps of the takeover.</summary>
    /// <param name="name">The name of the new deployment.</param>
    /// <param name="preparations">The steps before the first update.</param>
    public IEnumerable<string> Instructions(string name, IEnumerable<string> preparations)
    {
        if (ReadFailure is not null)
            yield return $"It isn't known whether Helm or a controller manages the servers: {ReadFailure}.";
        foreach (var contents in Releases)
            yield return contents.Description;
        foreach (var controller in Controllers)
            yield return $"{controller} manages the servers.";
        yield return Docs.Link("The steps (docs/how-to/take-over.md):");
        foreach (var (index, step) in preparations.Concat(Steps(name)).Index())
            yield return $"{index + 1}. {step}";
    }

    private IEnumerable<string> Steps(string name)
    {
        yield return "Run `redisinfra up`. It rehearses, and changes nothing for clients.";
        if (Controllers.Count > 0)
            yield return Docs.Link("Keep the controller from undoing the switch: docs/reference/takeover-sources.md.");
        yield return "Remove the setting rehearse, and run `redisinfra up`. It switches the clients.";
        if (Controllers.Count > 0)
        {
            yield return "Take Redis out of the place where it is declared: see "
                + Docs.Link("docs/runbooks/delete-data.md#remove-the-old-servers-of-a-takeover.");
        }
        else
        {
            foreach (var step in Releases.Select(contents => contents.RemovalStep).OfType<string>())
                yield return step;
        }

        var finish = $"Run `redisinfra takeover finish {name}`. It lists the leftovers, asks, and removes them.";
        yield return Releases.Count == 0
            ? finish
            : $"{finish} Don't run `helm uninstall`, which would delete the switched Services.";
    }
}
