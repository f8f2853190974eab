using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Changes;

/// <summary>The inputs of a DataCheck.</summary>
/// <param name="Subject">The servers in messages.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Pods">The label selector of the servers' pods and workloads.</param>
/// <param name="Pod">The declared pod.</param>
/// <param name="Servers">The declared configuration.</param>
internal sealed record DataCheckInputs(
    string Subject, KubernetesSettings Kubernetes, string Pods, DeclaredPod Pod, DeclaredServers Servers)
    : IInputs<DataCheckInputs>
{
    /// <summary>The inputs that the check sets.</summary>
    public const string ChangeName = "change";

    public string Id => Subject;

    public string Kind { get; init; } = "";

    public bool IsOnNfs { get; init; }

    /// <summary>The digest of each workload's template, by its name; null while they aren't known.</summary>
    public ImmutableDictionary<string, string>? Digests { get; init; }

    public ImmutableArray<string> Modules { get; init; } = [];

    /// <summary>The declared members: the names of their pods, or the name of a Deployment.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>The argument AllowDataLoss.</summary>
    public string AllowDataLoss { get; init; } = "";

    /// <summary>What is allowed; null while the change isn't known.</summary>
    public Consent? Consent { get; init; }

    /// <summary>Digests and annotations may be unknown: they say that pods restart, but not how.</summary>
    public static DataCheckInputs? Read(InputReader reader)
    {
        var (subject, pods, kind) = (reader.Text("subject"), reader.Text("pods"), reader.Text("kind"));
        var (kubernetes, settings) = (KubernetesSettings.Read(reader), reader.TextMap("settings"));
        var (allowed, change) = (reader.Text("allowDataLoss") ?? "", reader.Text(ChangeName));
        if (subject is null || pods is null || kind is null || kubernetes is null
            || reader.Json("template", "spec") is not JsonObject spec
            || ((string[])["kubernetes", "settings", "allowDataLoss"]).Any(reader.IsUnknown))
        {
            return null;
        }

        var pod = new DeclaredPod(
            reader.Json("template", "metadata", "labels") ?? new JsonObject(),
            reader.Json("template", "metadata", "annotations") ?? new JsonObject(), spec);
        var servers = new DeclaredServers
        {
            Limit = (long)DeclaredPod.Amount(pod.Spec, "limits", "memory"),
            MaxMemory = Amount("maxmemory") ?? 0,
            Backlog = Amount("repl-backlog-size"),
            Policy = settings.GetValueOrDefault("maxmemory-policy", "noeviction"),
            Databases = (int?)Amount("databases") ?? DeclaredServers.UsualDatabases,
            Masters = reader.Number("masters", 1, int.MaxValue) ?? 1,
            Persists = reader.Flag("persists") ?? false,
            Folder = DeclaredPod.FolderOf(pod.Spec),
            HasReplicas = reader.Flag("hasReplicas") ?? false,
            Version = ServerVersion.OfImage(DeclaredPod.ImageOf(pod.Spec)),
        };
        return new(subject, kubernetes, pods, pod, servers)
        {
            Kind = kind,
            IsOnNfs = reader.Flag("onNfs") ?? false,
            Digests = reader.IsUnknown("workloads") ? null
                : reader.Texts("workloads").ToImmutableDictionary(text => text.Split('@')[0]),
            Members = reader.Texts("members"),
            AllowDataLoss = allowed,
            Modules = reader.Texts("modules"),
            Consent = change is null ? null : new Consent(allowed, change),
        };

        long? Amount(string directive) => DeclaredServers.AmountOf(settings.GetValueOrDefault(directive, ""));
    }
}
