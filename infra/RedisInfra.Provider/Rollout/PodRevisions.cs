using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// The ControllerRevisions of StatefulSets, which have the templates that pods were created from. A pod itself doesn't
/// tell its template, because webhooks and Kubernetes add to it. A revision never changes, so each is read only once.
/// </summary>
internal sealed class PodRevisions
{
    public const string Kind = "ControllerRevision";

    /// <summary>Null for a revision that was looked for, and doesn't exist.</summary>
    private readonly ConcurrentDictionary<string, JsonObject?> _byName = [];

    /// <summary>Reads the revisions if a pod has another revision than its StatefulSet, or has outlived it.</summary>
    public async Task ReadAsync(
        IKubeClient client, IEnumerable<V1Pod> pods, IEnumerable<V1StatefulSet> sets,
        CancellationToken cancellationToken)
    {
        var ofOutdated =
            from pod in pods
            join set in sets on StuckPods.SetOf(pod) equals set.Name()
            where StuckPods.HasOtherRevision(pod, set)
            from name in new[] { StuckPods.RevisionOf(pod), StuckPods.RevisionOf(set) }
            select (Pod: pod, Name: name);
        var ofOrphans = pods.Where(pod => StuckPods.SetOf(pod) is null && StuckPods.RevisionOf(pod) != "")
            .Select(pod => (Pod: pod, Name: StuckPods.RevisionOf(pod)));
        var needed =
            from revision in ofOutdated.Concat(ofOrphans)
            where !_byName.ContainsKey(revision.Name)
            group revision.Name by $"{Labels.Instance}={revision.Pod.GetLabel(Labels.Instance)}";
        await Concurrently.ForEachAsync(needed, async names =>
        {
            // A revision has the labels of its pods.
            var found = await client.ListAsync("apps/v1", Kind, names.Key, cancellationToken);
            foreach (var name in names)
                _byName[name] = found.FirstOrDefault(revision => revision.Name() == name);
        });
    }

    /// <summary>The template from which the pod was created; null if its revision wasn't read.</summary>
    public JsonNode? TemplateOf(V1Pod pod) => TemplateIn(StuckPods.RevisionOf(pod));

    /// <summary>The template of the StatefulSet's next pods; null if its revision wasn't read.</summary>
    public JsonNode? TemplateOf(V1StatefulSet set) => TemplateIn(StuckPods.RevisionOf(set));

    /// <summary>
    /// The digest of the template that was declared for the pod; null if its revision wasn't read. Kubernetes copies a
    /// StatefulSet's annotations to each new revision.
    /// </summary>
    public string? DigestOf(V1Pod pod) =>
        _byName.GetValueOrDefault(StuckPods.RevisionOf(pod))?.Metadata().Annotations.Find(TemplateAnnotation.Key);

    private JsonNode? TemplateIn(string name) => _byName.GetValueOrDefault(name)?["data"]?["spec"]?["template"];
}
