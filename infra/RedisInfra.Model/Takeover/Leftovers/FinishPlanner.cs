using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Releases;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Leftovers;

/// <summary>
/// Finds the leftovers of an old installation. It first collects all that may belong to the installation, and then
/// keeps each object that anything else still needs.
/// </summary>
/// <param name="Name">The deployment that has taken the installation over.</param>
/// <param name="Namespace">The namespace of the installation.</param>
/// <param name="Objects">The objects in that namespace, without pods that have ended.</param>
public sealed record FinishPlanner(string Name, string Namespace, IReadOnlyList<LiveObject> Objects)
{
    private static readonly ObjectName[] s_ofEveryNamespace =
        [new(Kinds.ServiceAccount, "default"), new("ConfigMap", "kube-root-ca.crt")];

    /// <summary>The old workloads with their PVCs and Secrets, as the switch has recorded them.</summary>
    public IReadOnlyList<ObjectName> Recorded { get; init; } = [];

    /// <summary>The label selectors of old proxies, as in <see cref="TakeoverRecord.Proxies"/>.</summary>
    public IReadOnlyList<string> Proxies { get; init; } = [];

    /// <summary>The UIDs of the objects that an interrupted run was about to delete.</summary>
    public IReadOnlyList<string> Planned { get; init; } = [];

    /// <summary>The Helm releases of the old workloads.</summary>
    public IReadOnlyList<ReleaseContents> Releases { get; init; } = [];

    /// <summary>The Services in this namespace that are aliases of the deployment.</summary>
    public IReadOnlyList<ObjectName> Aliases { get; init; } = [];

    /// <summary>The objects that the stack declares or reads, or may read.</summary>
    public IReadOnlyList<ObjectName> UsedByStack { get; init; } = [];

    private IEnumerable<ReleaseContents> Retired => Releases.Where(contents => contents.Kind == ReleaseKind.OnlyRedis);

    public FinishPlan Plan()
    {
        var candidates = FindCandidates();
        var deleted = candidates.Select(candidate => candidate.Id).ToHashSet();
        List<(ObjectName Id, string Reason)> kept = [];
        // An object that stays may need others, so repeat until no more objects stay.
        for (var before = -1; before != kept.Count;)
        {
            before = kept.Count;
            foreach (var candidate in candidates.Where(candidate => deleted.Contains(candidate.Id)))
            {
                if ((OtherManager(candidate, deleted) ?? OtherUser(candidate, deleted)) is not { } reason)
                    continue;
                deleted.Remove(candidate.Id);
                kept.Add((candidate.Id, reason));
            }
        }

        var refusals = Releases.Select(contents => CheckRelease(contents, deleted)).OfType<Diagnostic>().ToList();
        if (refusals.Count == 0)
            refusals.AddRange(kept.Select(entry => CheckKept(entry.Id, entry.Reason, deleted)).OfType<Diagnostic>());
        if (refusals.Count > 0)
            return new([], [], refusals);

        // Helm's Secrets come last, and the newest revision after the others: a repeated run reads them again.
        var leftovers = candidates.Where(candidate => deleted.Contains(candidate.Id));
        var history = Retired.SelectMany(contents => SecretsOf(contents.Release));
        return new([.. leftovers, .. history], [.. kept, .. InOtherNamespaces()], []);
    }

    /// <summary>The objects that may belong to the old installation. Workloads come first.</summary>
    private List<LiveObject> FindCandidates()
    {
        var rendered = Releases.SelectMany(contents => contents.RedisObjects).Where(IsInNamespace)
            .Select(item => item.Id).ToHashSet();
        HashSet<ObjectName> found = [.. Recorded];
        Add(item => Planned.Contains(item.Uid) || IsProxy(item));
        // The plan of an interrupted run includes Helm's Secrets, but only the release decides about them.
        found.ExceptWith(Releases.SelectMany(contents => SecretsOf(contents.Release)).Select(secret => secret.Id));
        Add(item => item.Release is not null && rendered.Contains(item.Id));

        var workloads = Found().Where(item => item.Id.IsWorkload && !item.IsOurs).ToList();
        found.UnionWith(workloads.SelectMany(workload => workload.Uses));
        found.ExceptWith(s_ofEveryNamespace);
        Add(item => workloads.Any(workload => workload.HasPodLabels(item.Selector)));

        var bindings = Objects.Where(item => item.Subjects.Any(found.Contains)).ToList();
        found.UnionWith(bindings.SelectMany(binding => binding.Uses.Append(binding.Id)));
        return [.. Found().OrderBy(item => !item.Id.IsWorkload).ThenBy(item => $"{item.Id}", StringComparer.Ordinal)];

        void Add(Func<LiveObject, bool> belongs) => found.UnionWith(Objects.Where(belongs).Select(item => item.Id));

        IEnumerable<LiveObject> Found() => Objects.Where(item => found.Contains(item.Id));
    }

    private bool IsProxy(LiveObject item)
    {
        var isPodOfWorkload = item is { Id.Kind: Kinds.Pod, Owner: not null };
        return !item.IsOurs && !isPodOfWorkload && Proxies.Any(selector => item.HasPodLabels(selector.Split(',')));
    }

    /// <summary>Says who else is responsible for an object; null if nobody is.</summary>
    private string? OtherManager(LiveObject item, HashSet<ObjectName> deleted)
    {
        if (Aliases.Contains(item.Id))
            return $"it is an alias of {Name}";
        if (item.IsOurs)
            return "it belongs to a deployment of RedisInfra";
        if (UsedByStack.Contains(item.Id))
            return "the stack may still use it";
        if (item.Controller is { } controller)
            return $"{controller} manages it";
        if (item.Owner is { } owner && !IsRemoved(owner, deleted))
            return $"the {owner} owns it";
        if (item.Release is not { } release)
            return null;

        if (Releases.FirstOrDefault(contents => contents.Release.Name == release.Name) is not { } own)
            return $"it belongs to the Helm release {release.Name}";
        var staysRendered = own.Kind != ReleaseKind.OnlyRedis && own.Release.Renders(item.Id);
        return staysRendered ? $"the Helm release {release.Name} still renders it" : null;
    }

    /// <summary>Says what else needs an object; null if nothing does.</summary>
    private string? OtherUser(LiveObject item, HashSet<ObjectName> deleted)
    {
        // The reason should name a workload rather than one of its pods.
        var staying = Objects.Where(other => Stays(other, deleted)).OrderBy(other => other.Owner is not null).ToList();
        if (staying.Find(other => other.Uses.Concat(other.PullSecrets).Contains(item.Id)) is { } user)
            return $"the {user.Id} uses it";
        if (staying.Find(other => other.HasPodLabels(item.Selector)) is { } selected)
            return $"it also applies to the {selected.Id}";
        if (item.Subjects.FirstOrDefault(subject => !deleted.Contains(subject)) is { } subject)
            return $"it also applies to the {subject}";
        return null;
    }

    private bool Stays(LiveObject item, HashSet<ObjectName> deleted)
    {
        var goesWithOwner = item.Owner is { } owner && IsRemoved(owner, deleted);
        return !deleted.Contains(item.Id) && !goesWithOwner;
    }

    /// <summary>Whether an owner is about to be deleted, or is a workload that is already gone.</summary>
    private bool IsRemoved(ObjectName owner, HashSet<ObjectName> deleted) =>
        deleted.Contains(owner) || (Recorded.Contains(owner) && Objects.All(item => item.Id != owner));

    /// <summary>Refuses a release that would bring the old installation back, or might.</summary>
    private Diagnostic? CheckRelease(ReleaseContents contents, HashSet<ObjectName> deleted)
    {
        var release = contents.Release;
        if (release.IsPending)
        {
            return FinishErrors.ReleaseHasRedis.At(
                Name, $"The newest revision of the Helm release {release.Name} is {release.Revisions[^1].Status}.",
                cause: "Helm may be changing the objects.",
                remedy: $"Wait until Helm has ended: `helm -n {release.Namespace} history {release.Name}` shows that.");
        }

        if (contents.Kind == ReleaseKind.NoRedis && Aliases.FirstOrDefault(release.Renders) is { } alias)
        {
            return FinishErrors.ReleaseHasRedis.At(
                Name, $"The Helm release {release.Name} still renders the {alias}.",
                cause: "The next upgrade would lead that Service away from the deployment.");
        }

        if (contents.RemovalStep is not { } step || IsUninstalled(contents, deleted))
            return null;
        return FinishErrors.ReleaseHasRedis.At(Name, contents.Description, remedy: step);
    }

    /// <summary>
    /// A release without Secrets may still exist, because Helm can store it elsewhere. That is assumed while the old
    /// servers exist together with other workloads of the release.
    /// </summary>
    private bool IsUninstalled(ReleaseContents contents, HashSet<ObjectName> deleted)
    {
        if (contents.Release is not { ReadFailure: null, Revisions: [] })
            return false;
        var workloads = Objects.Where(item => item.Id.IsWorkload && item.Release?.Name == contents.Release.Name)
            .Select(item => item.Id).ToList();
        return workloads.All(deleted.Contains) || !workloads.Any(contents.Servers.Contains);
    }

    /// <summary>Refuses if an old workload must stay, or if Kubernetes would delete an object that must stay.</summary>
    private Diagnostic? CheckKept(ObjectName id, string reason, HashSet<ObjectName> deleted)
    {
        var item = Objects.First(item => item.Id == id);
        if (id.IsWorkload && Recorded.Contains(id) && !item.IsOurs)
            return FinishErrors.ManagedByOthers.At(Name, $"The {id} can't be removed, because {reason}.");
        if (item.Owner is not { } owner || !deleted.Contains(owner))
            return null;
        return FinishErrors.ManagedByOthers.At(
            Name, $"The {id} must stay, because {reason}.", cause: $"Kubernetes would delete it with the {owner}.",
            remedy: $"Take the {owner} out of its ownerReferences.");
    }

    private bool IsInNamespace(RenderedObject rendered) => (rendered.Namespace ?? Namespace) == Namespace;

    private IEnumerable<(ObjectName, string)> InOtherNamespaces() => Retired
        .SelectMany(contents => contents.RedisObjects)
        .Where(rendered => !IsInNamespace(rendered))
        .Select(rendered => (rendered.Id, $"it is in the namespace {rendered.Namespace}"))
        .Distinct();

    private static IEnumerable<LiveObject> SecretsOf(HelmRelease release) => release.Revisions
        .Select(revision => revision.Secret)
        .Select(secret => new LiveObject("v1", release.Namespace, new(Kinds.Secret, secret.Name), secret.Uid));
}

/// <summary>What the end of a takeover does with the objects of the old installation.</summary>
/// <param name="Deleted">The objects to delete, in this order.</param>
/// <param name="Kept">The objects that stay, each with a clause that says why.</param>
/// <param name="Refusals">If there are any, nothing may be deleted.</param>
public sealed record FinishPlan(
    IReadOnlyList<LiveObject> Deleted, IReadOnlyList<(ObjectName Id, string Reason)> Kept,
    IReadOnlyList<Diagnostic> Refusals);
