using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups.History;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Reads the Kubernetes objects of one observation: first the pods and the declared objects, then the PVCs, and at last
/// the Secrets, nodes and volumes that the pods use. A request that fails becomes a <see cref="Gap"/>.
/// </summary>
internal sealed class ObjectReader(IKubeClient client, string @namespace, TimeProvider time)
{
    /// <summary>
    /// Kinds that are listed in the whole namespace, and without a label selector: objects that aren't declared matter,
    /// and so do declared objects that have lost their labels. Objects of other kinds are read by name.
    /// </summary>
    private static readonly string[] s_listedKinds =
        [Kinds.StatefulSet, Kinds.Deployment, Kinds.Service, Kinds.Budget, Kinds.CronJob];

    private readonly ConcurrentBag<Gap> _gaps = [];
    private readonly ConcurrentDictionary<(string Kind, string Name), JsonObject> _found = new();

    /// <summary>The pods of the namespace that haven't ended, once they have been read.</summary>
    public IReadOnlyList<V1Pod> Pods { get; private set; } = [];

    public async Task<Observation> ReadAsync(Declaration declaration, CancellationToken cancellationToken)
    {
        // The observed timestamps come from the cluster. A slow clock on this machine would hide overdue backups.
        var observation = new Observation(time.GetUtcNow() + client.ClockOffset);
        await Task.WhenAll(
            Concurrently.ForEachAsync(KindsToList(declaration), kind => ListAsync(kind, cancellationToken)),
            Concurrently.ForEachAsync(
                declaration.Objects.Where(declared => !s_listedKinds.Contains(declared.Kind)),
                declared => GetAsync(declared.Kind, declared.Name, declared.Namespace, cancellationToken)));

        Pods = [.. All<V1Pod>().Where(pod => !pod.HasEnded())];
        var observedPods = await ObservePodsAsync(declaration, cancellationToken);
        var roster = new PodRoster(declaration, observedPods);
        var secrets = MountedSecrets(declaration, roster);
        var restores = declaration.Restores ?? [];
        var nodes = roster.All.Select(pod => pod.NeededNode).OfType<string>().Distinct().ToList();
        var pvcs = roster.Declared.SelectMany(pod => pod.DataPvcs).Union(declaration.StoppedPvcs ?? []).ToList();
        if (pvcs.Count > 0)
            await ListAsync(Kinds.Pvc, cancellationToken);
        var volumes = VolumesOf(pvcs);
        await Task.WhenAll(
            GetAllAsync(Kinds.Secret, secrets.Union(restores)), GetAllAsync(Kinds.Node, nodes),
            GetAllAsync(Kinds.Volume, volumes));

        var sources = PasswordSourcesIn(secrets).ToList();
        await GetAllAsync(Kinds.Secret, sources.Select(entry => entry.Source.Secret).Distinct());

        observation = observation with { Gaps = SortedGaps() };
        var services = declaration.OfKind(Kinds.Service).Select(service => service.Name).ToHashSet();
        return observation with
        {
            Objects = [.. Objects(declaration, secrets)],
            Pods = [.. Pods.Zip(observedPods, (pod, observed) => WithVolumeFaults(pod, observed, pvcs, observation))],
            Nodes = [.. nodes.Where(name => observation.Knows(Kinds.Node, name)).Select(NodeNamed)],
            Endpoints =
            [
                .. All<V1EndpointSlice>().SelectMany(ObservedModels.FromSlice)
                    .Where(endpoint => services.Contains(endpoint.Service)),
            ],
            Certificates = [.. secrets.Select(Find<V1Secret>).OfType<V1Secret>().SelectMany(ObservedModels.FromSecret)],
            Passwords =
            [
                .. from entry in sources
                   where observation.Knows(Kinds.Secret, entry.Source.Secret)
                   let secret = _found.GetValueOrDefault((Kinds.Secret, entry.Source.Secret))
                   select ObservedPassword.From(entry.Source, secret.SecretText(entry.Source.Key), entry.AclLines),
            ],
            Backups = [.. Backups(declaration)],
            UnfinishedRestores = [.. UnfinishedRestores(restores)],
            BackupKeys = [.. declaration.OfKind(Kinds.CronJob).Select(KeyOf).OfType<ObservedBackupKey>().Distinct()],
        };

        Task GetAllAsync(string kind, IEnumerable<string> names) => Concurrently.ForEachAsync(
            names.Where(name => !_found.ContainsKey((kind, name))),
            name => GetAsync(kind, name, otherNamespace: null, cancellationToken));
    }

    /// <summary>Lists all nodes, and adds where else the pods could run.</summary>
    /// <param name="roster">The pods of <paramref name="observation"/>, which this reader has made.</param>
    public async Task<Observation> AddSupplyAsync(
        Observation observation, PodRoster roster, CancellationToken cancellationToken)
    {
        NodeList? listed = null;
        await RequestAsync(
            Kinds.Node, name: null,
            async deadline => listed = new NodeList(await client.ListAsync<V1Node>(null, deadline)),
            cancellationToken);
        if (listed is not { } nodes)
            return observation with { Gaps = SortedGaps() };

        var models = Pods.ToDictionary(pod => pod.Name());
        var declared = roster.Declared.Select(pod => pod.Name).ToHashSet();
        var server = roster.Declared.FirstOrDefault(pod => pod.IsDataServer);
        return observation with
        {
            Supply = server is null ? null : nodes.SupplyOf(nodes.UsableBy(models[server.Name].Spec)),
            Pods = [.. observation.Pods.Select(pod => declared.Contains(pod.Name) ? WithBinding(pod) : pod)],
        };

        ObservedPod WithBinding(ObservedPod pod)
        {
            var volumes = pod.DataPvcs.Select(pvc => Find<V1PersistentVolumeClaim>(pvc)?.Spec?.VolumeName ?? "")
                .Select(Find<V1PersistentVolume>).OfType<V1PersistentVolume>();
            return pod with { VolumeBoundTo = nodes.BindingOf(models[pod.Name], volumes) };
        }
    }

    /// <summary>An object that was read; null if it doesn't exist, or couldn't be read.</summary>
    public T? Find<T>(string name) where T : class, k8s.IKubernetesObject<V1ObjectMeta> =>
        _found.GetValueOrDefault((KubeModels.TypeOf<T>().Kind, name))?.As<T>();

    private async Task<ImmutableArray<ObservedPod>> ObservePodsAsync(
        Declaration declaration, CancellationToken cancellationToken)
    {
        var own = Pods.IntersectBy(declaration.Workloads.SelectMany(workload => workload.PodNames), pod => pod.Name());
        IEnumerable<AbsentPod> pending = [];
        await RequestAsync(
            Kinds.Node, name: null, async deadline => pending = await client.Outages.FindPendingAsync(own, deadline),
            cancellationToken);
        var awaited = pending.ToDictionary(pod => pod.Name, pod => pod.Node);
        var revisions = new PodRevisions();
        await RequestAsync(
            PodRevisions.Kind, name: null, deadline => revisions.ReadAsync(client, own, All<V1StatefulSet>(), deadline),
            cancellationToken);
        return [.. Pods.Select(Observe)];

        ObservedPod Observe(V1Pod pod) => ObservedModels.FromPod(pod) with
        {
            AwaitedNode = awaited.GetValueOrDefault(pod.Name()),
            IsOutdated = Find<V1StatefulSet>(StuckPods.SetOf(pod) ?? "") is { } set
                && RestartRules.IsOutdated(pod, set, revisions),
            Template = revisions.TemplateOf(pod),
        };
    }

    private static IEnumerable<string> KindsToList(Declaration declaration)
    {
        var declared = s_listedKinds.Where(kind => declaration.OfKind(kind).Any()).ToList();
        string[] jobs = declared.Contains(Kinds.CronJob) ? [Kinds.Job] : [];
        return [Kinds.Pod, Kinds.EndpointSlice, .. declared, .. jobs];
    }

    private IEnumerable<(string Name, string Summary)> UnfinishedRestores(IEnumerable<string> restores)
    {
        foreach (var name in restores)
        {
            var record = _found.GetValueOrDefault((Kinds.Secret, name));
            if (record.SecretText(RestoreSecret.UnfinishedEntry) is [_, ..] summary)
                yield return (name, summary);
        }
    }

    /// <summary>Each user with a passwordSecret in the access Secret, with the ACL lines of its servers.</summary>
    private IEnumerable<(PasswordSource Source, string AclLines)> PasswordSourcesIn(IEnumerable<string> secrets) =>
        from name in secrets
        let access = _found.GetValueOrDefault((Kinds.Secret, name))
        from source in Document.Read<PasswordSources>(access.SecretText(PasswordSources.File)).Value?.Users ?? []
        let file = source.IsAtSentinels ? PodCredentials.SentinelUsers : PodCredentials.Users
        select (source, access.SecretText(file) ?? "");

    public string WhyMissing(string kind, string name) =>
        _gaps.FirstOrDefault(gap => gap.Kind == kind && gap.Name == name)?.Reason ?? "it is missing or incomplete";

    private ImmutableArray<Gap> SortedGaps() => [.. _gaps.Distinct().OrderBy(gap => $"{gap.Kind} {gap.Name}")];

    private IEnumerable<T> All<T>() where T : class, k8s.IKubernetesObject<V1ObjectMeta>
    {
        var kind = KubeModels.TypeOf<T>().Kind;
        return _found.Where(entry => entry.Key.Kind == kind).OrderBy(entry => entry.Key.Name, StringComparer.Ordinal)
            .Select(entry => entry.Value.As<T>());
    }

    private List<string> MountedSecrets(Declaration declaration, PodRoster roster)
    {
        var workloads = declaration.Workloads.Concat(declaration.OfKind(Kinds.CronJob))
            .Select(declared => (declared.Kind, Json: _found.GetValueOrDefault((declared.Kind, declared.Name))))
            .Where(workload => workload.Json is not null)
            .Select(workload => ObservedModels.FromObject(workload.Kind, workload.Json!));
        var ofTemplates = workloads.SelectMany(workload => workload.MountedSecrets);
        return [.. ofTemplates.Union(roster.All.SelectMany(pod => pod.MountedSecrets))];
    }

    private IEnumerable<ObservedObject> Objects(Declaration declaration, List<string> secrets)
    {
        var stoppedPvcs = declaration.StoppedPvcs ?? [];
        var named = declaration.Objects.Select(declared => (declared.Kind, declared.Name))
            .Concat(stoppedPvcs.Select(name => (Kinds.Pvc, name)))
            .Concat(VolumesOf(stoppedPvcs).Select(name => (Kinds.Volume, name)))
            .Concat(secrets.Select(name => (Kinds.Secret, name))).ToHashSet();
        return _found.Where(entry => s_listedKinds.Contains(entry.Key.Kind) || named.Contains(entry.Key))
            .OrderBy(entry => $"{entry.Key}", StringComparer.Ordinal)
            .Select(entry => ObservedModels.FromObject(entry.Key.Kind, entry.Value));
    }

    private IEnumerable<string> VolumesOf(IEnumerable<string> pvcs) =>
        pvcs.Select(name => Find<V1PersistentVolumeClaim>(name)?.Spec?.VolumeName).OfType<string>();

    private ObservedPod WithVolumeFaults(V1Pod pod, ObservedPod observed, List<string> ownPvcs, Observation observation)
    {
        var known = MountedVolumes.PvcNames(pod).Intersect(ownPvcs).Where(name => observation.Knows(Kinds.Pvc, name));
        return observed with { VolumeFaults = [.. known.Select(FindFault).OfType<VolumeFault>()] };

        VolumeFault? FindFault(string name)
        {
            var pvc = Find<V1PersistentVolumeClaim>(name);
            var volume = Find<V1PersistentVolume>(pvc?.Spec?.VolumeName ?? "");
            return MountedVolumes.FindFault(pod, name, pvc, volume);
        }
    }

    private ObservedNode NodeNamed(string name) =>
        Find<V1Node>(name)?.ToObserved() ?? new ObservedNode(name, IsReady: false) { IsDeleted = true };

    private IEnumerable<JobHistory> Backups(Declaration declaration)
    {
        var jobs = All<V1Job>().ToImmutableArray();
        var pods = jobs.IsEmpty ? [] : All<V1Pod>().ToImmutableArray();
        return declaration.OfKind(Kinds.CronJob).Select(declared => Find<V1CronJob>(declared.Name)).OfType<V1CronJob>()
            .Select(cronJob => CronJobs.HistoryOf(cronJob, jobs, pods));
    }

    /// <summary>Null without a key. A CronJob or a Secret that is missing or unreadable has its own finding.</summary>
    private ObservedBackupKey? KeyOf(DeclaredObject declared)
    {
        if (!_found.TryGetValue((Kinds.CronJob, declared.Name), out var cronJob))
            return null;
        var job = BackupJob.From(cronJob);
        if (KeySecrets.NameIn(job) is not { } name || !_found.TryGetValue((Kinds.Secret, name), out var secret))
            return null;
        return job.ReadSettings()?.RequiredFingerprint is { } required
            ? new(name, KeySecrets.FingerprintOf(secret), required)
            : null;
    }

    private Task ListAsync(string kind, CancellationToken cancellationToken) => RequestAsync(
        kind, name: null,
        async deadline =>
        {
            foreach (var item in await client.ListAsync(Kinds.ApiVersionOf(kind), kind, labels: null, deadline))
                _found[(kind, item.Name())] = item;
        },
        cancellationToken);

    private Task GetAsync(string kind, string name, string? otherNamespace, CancellationToken cancellationToken) =>
        RequestAsync(
            kind, name,
            async deadline =>
            {
                var version = Kinds.ApiVersionOf(kind);
                if (Kinds.IsOptional(kind) && !await client.IsServedAsync(version, kind, deadline))
                {
                    _gaps.Add(new Gap(kind, Name: null, "the cluster doesn't have this kind") { IsNotServed = true });
                    return;
                }

                var address = new KubeObjectRef(version, kind, otherNamespace ?? @namespace, name);
                var item = kind == Kinds.Secret && IsAgentProgram(name)
                    ? await client.GetMetadataAsync(address, deadline)
                    : await client.GetAsync(address, deadline);
                if (item is not null)
                    _found[(kind, name)] = item;
            },
            cancellationToken);

    /// <summary>The Secret with the agent's program is large, and the rules only use its metadata.</summary>
    private bool IsAgentProgram(string secret) => Pods
        .Where(pod => PodAgent.ContainerIn(pod.Spec) is not null)
        .SelectMany(pod => pod.Volumes())
        .Any(volume => volume.Name == PodLayout.Agent && volume.Secret?.SecretName == secret);

    private async Task RequestAsync(
        string kind, string? name, Func<CancellationToken, Task> request, CancellationToken cancellationToken)
    {
        using var limit = new AnswerLimit(Timeouts.Read, time, cancellationToken);
        try
        {
            await request(limit.Token);
        }
        catch (KubeException exception) when (exception.IsMissingPermission)
        {
            var verb = name is null ? "list" : "get";
            var isForWholeKind = name is null || Kinds.IsClusterWide(kind);
            _gaps.Add(new Gap(kind, isForWholeKind ? null : name, "it is forbidden")
            {
                Permission = $"{verb} on {Kinds.ResourceOf(kind)}",
            });
        }
        catch (Exception exception) when (MissingAnswers.GaveNoAnswer(exception, cancellationToken))
        {
            var reason = limit.HasExpired
                ? $"the API server gave no answer within {Amounts.Time(Timeouts.Read)}"
                : exception.GetBaseException().Message;
            _gaps.Add(new Gap(kind, name, reason));
        }
    }
}
