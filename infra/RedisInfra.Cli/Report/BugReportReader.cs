using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Report;

/// <summary>
/// Reads the objects and logs of the deployments in one namespace for a bug report. It finds them by their labels, so
/// it also finds what isn't declared. What can't be read is a part of the report.
/// </summary>
/// <param name="neighbors">The names of all known deployments in the namespace.</param>
internal sealed class BugReportReader(IReadOnlyList<string> neighbors, KubeClient client, ReportArchive archive)
{
    private const int LogLines = 5000;

    private static readonly string[] s_kinds =
    [
        Kinds.Pod, Kinds.StatefulSet, Kinds.Deployment, Kinds.Service, Kinds.EndpointSlice, Kinds.Pvc, Kinds.Budget,
        Kinds.CronJob, Kinds.Job, "NetworkPolicy", "ConfigMap",
    ];

    /// <summary>Our containers. Nothing is known about the log of a user's sidecar, so it is left out.</summary>
    private static readonly string[] s_containers = [.. ReservedNames.Containers, "haproxy", "exporter"];

    /// <summary>The last parts of the names of the Secrets with passwords.</summary>
    private static readonly string[] s_passwordRoles = ["auth", "users", "generated", PodLayout.Access];

    /// <summary>The objects of each kind in the namespace, which all its deployments share.</summary>
    private readonly Dictionary<string, IReadOnlyList<JsonObject>> _listed = [];

    public static async Task ReadAsync(
        IEnumerable<DeployedComponent> chosen, IReadOnlyList<DeployedComponent> all, ReportArchive archive,
        CancellationToken cancellationToken)
    {
        var namespaces = chosen.Where(deployment => deployment.Location is not null)
            .GroupBy(deployment => deployment.Location! with { CaSecret = null });
        foreach (var deployments in namespaces)
        {
            var location = deployments.Key;
            var neighbors = all.Where(other => other.Location?.Namespace == location.Namespace);
            var names = string.Join(", ", deployments.Select(deployment => deployment.QualifiedName));
            await TryAsync(archive, names, async () =>
            {
                await using var client = await location.ConnectAsync(cancellationToken);
                var reader = new BugReportReader([.. neighbors.Select(other => other.Name)], client, archive);
                foreach (var deployment in deployments)
                    await reader.ReadAsync(deployment, cancellationToken);
            }, cancellationToken);
        }
    }

    private async Task ReadAsync(DeployedComponent deployment, CancellationToken cancellationToken)
    {
        // If this fails, nothing else is read, because a log might contain one of these passwords.
        var secrets = await ObjectsOfAsync(deployment, Kinds.Secret, cancellationToken);
        foreach (var password in secrets.Where(HasPasswords).SelectMany(PasswordsIn))
            archive.Hide(password);

        List<JsonObject> objects = [];
        foreach (var kind in s_kinds)
            await AddObjectsAsync(kind, () => ObjectsOfAsync(deployment, kind, cancellationToken));

        var names = objects.Select(found => found.Name()).ToHashSet();
        var pods = objects.Where(found => found.Kind() == Kinds.Pod).Select(pod => pod.As<V1Pod>()).ToList();
        await AddObjectsAsync("Event", async () =>
        {
            var events = await ListAsync("Event", labels: null, cancellationToken);
            return [.. events.Where(entry => names.Contains($"{entry["involvedObject"]?["name"]}"))];
        });
        await Concurrently.ForEachAsync(pods, pod => AddLogsAsync(deployment, pod, cancellationToken));

        Task AddObjectsAsync(string kind, Func<Task<List<JsonObject>>> list)
        {
            var path = $"{deployment.QualifiedName}/objects/{kind}.json";
            return TryAsync(archive, path, async () =>
            {
                var found = await list();
                objects.AddRange(found);
                archive.Add(path, found);
            }, cancellationToken);
        }
    }

    private async Task AddLogsAsync(DeployedComponent deployment, V1Pod pod, CancellationToken cancellationToken)
    {
        foreach (var container in PodDiagnosis.Statuses(pod).Where(found => s_containers.Contains(found.Name)))
        {
            if (container.State?.Waiting is null)
                await AddAsync(container.Name, isPrevious: false);
            if (container.LastState?.Terminated is not null)
                await AddAsync(container.Name, isPrevious: true);
        }

        Task AddAsync(string container, bool isPrevious)
        {
            var path = $"{deployment.QualifiedName}/logs/{pod.Name()}/{container}{(isPrevious ? ".previous" : "")}.log";
            return TryAsync(archive, path, async () =>
            {
                var log = await client.LogsAsync(pod.Name(), container, LogLines, isPrevious, null, cancellationToken);
                archive.Add(path, ServerLog.WithoutData(container, log));
            }, cancellationToken);
        }
    }

    private async Task<List<JsonObject>> ObjectsOfAsync(
        DeployedComponent deployment, string kind, CancellationToken cancellationToken)
    {
        var all = await ListAsync(kind, CommonLabels.OwnSelector, cancellationToken);
        return [.. all.Where(found => OwnerOf(found) == deployment.Name)];
    }

    private async Task<IReadOnlyList<JsonObject>> ListAsync(
        string kind, string? labels, CancellationToken cancellationToken)
    {
        if (!_listed.ContainsKey(kind))
            _listed[kind] = await client.ListAsync(Kinds.ApiVersionOf(kind), kind, labels, cancellationToken);
        return _listed[kind];
    }

    /// <summary>Shards with replicas, exporters and Jobs are instances of their own, with longer names.</summary>
    private string? OwnerOf(JsonObject found)
    {
        var instance = $"{found.At("metadata", "labels", CommonLabels.Instance)}";
        return neighbors.Where(name => $"{instance}-".StartsWith($"{name}-", StringComparison.Ordinal))
            .MaxBy(name => name.Length);
    }

    private static bool HasPasswords(JsonObject secret) => s_passwordRoles.Contains(secret.Name().Split('-')[^1]);

    /// <summary>
    /// A password is a line of its own, without spaces. Only the passwords of applications can be short, so the short
    /// lines of all other entries are names and settings.
    /// </summary>
    private static IEnumerable<string> PasswordsIn(JsonObject secret) =>
        from entry in secret.SecretTexts()
        where !entry.Value.StartsWith("-----BEGIN", StringComparison.Ordinal)
        let isOfApplication = entry.Key == "password" || secret.Name().EndsWith("-users", StringComparison.Ordinal)
        from line in entry.Value.Split('\n', StringSplitOptions.RemoveEmptyEntries)
        where (isOfApplication || line.Length >= PasswordText.MinLength) && !line.Contains(' ')
        select line;

    private static async Task TryAsync(
        ReportArchive archive, string part, Func<Task> read, CancellationToken cancellationToken)
    {
        try
        {
            await read();
        }
        catch (Exception failure) when (PodLocation.IsUnreadable(failure, cancellationToken))
        {
            archive.Gaps.Add($"{part}: {failure.Message}");
        }
    }
}
