using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using k8s.Models;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>The watches of one wait: of the object itself and of related objects.</summary>
internal sealed class WaitRun : IAsyncDisposable
{
    private readonly Channel<bool> _changed = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private readonly JsonObject _object;
    private readonly List<RelatedWatcher> _watches = [];
    private readonly List<Task> _running = [];
    private readonly CancellationTokenSource _ended;
    private readonly Task<V1StorageClass?> _storageClass;
    private readonly RelatedWatcher _self;
    private readonly RelatedWatcher? _pods;
    private readonly RelatedWatcher? _replicaSets;
    private readonly RelatedWatcher? _endpoints;
    private readonly RelatedWatcher _events;

    public WaitRun(KubeClient client, JsonObject target, CancellationToken cancellationToken)
    {
        _object = target;
        _ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var @namespace = target.Namespace();
        var byName = KubeSelector.ByName(target.Name());
        _self = Add(client, target.ApiVersion(), target.Kind(), @namespace, byName);
        _events = Add(client, "v1", "Event", @namespace, null);
        if (target.Kind() is not ("Pod" or "PersistentVolumeClaim") && Selectors.PodsOf(target) is { } labels)
        {
            _pods = Add(client, "v1", "Pod", @namespace, new KubeSelector(labels));
            if (target.Kind() == "Deployment")
                _replicaSets = Add(client, target.ApiVersion(), "ReplicaSet", @namespace, new KubeSelector(labels));
        }

        if (target.Kind() == "Service")
            _endpoints = Add(client, "v1", "Endpoints", @namespace, byName);

        _storageClass = target.Kind() == "PersistentVolumeClaim"
            ? StorageClassAsync(client, _ended.Token) : Task.FromResult<V1StorageClass?>(null);
    }

    /// <summary>The current objects; null until all have been read once.</summary>
    /// <exception cref="ReadinessException">The object was deleted.</exception>
    public async Task<(JsonObject Live, RelatedObjects Related)?> SnapshotAsync(CancellationToken cancellationToken)
    {
        if (_running[0].IsFaulted)
        {
            await _running[0]; // the object itself can't be watched
        }

        if (!_watches.TrueForAll(watch => watch.IsSynced))
            return null;

        if (_self.Objects.FirstOrDefault() is not { } live)
        {
            throw new ReadinessException(
                $"{_object.Kind()} {_object.Name()} was deleted during the wait for it", [], false, _object);
        }

        return (live, new RelatedObjects
        {
            Pods = _pods?.Read<V1Pod>() ?? [],
            ReplicaSets = _replicaSets?.Read<V1ReplicaSet>() ?? [],
            Events = _events.Read<Corev1Event>(),
            Endpoints = _endpoints?.Read<V1Endpoints>() ?? [],
            StorageClass = await _storageClass.WaitAsync(cancellationToken),
        });
    }

    /// <summary>Waits for a change, at most for <paramref name="limit"/>.</summary>
    public async Task ChangedAsync(TimeSpan limit, TimeProvider time, CancellationToken cancellationToken)
    {
        if (limit <= TimeSpan.Zero)
            return;

        using var deadline = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            await _changed.Reader.ReadAsync(either.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The time limit has passed without a change.
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        await Task.WhenAll([.. _running, _storageClass]).ContinueWith(
            _ => { }, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        _ended.Dispose();
    }

    private RelatedWatcher Add(
        KubeClient client, string apiVersion, string kind, string? @namespace, KubeSelector? selector)
    {
        var watch = new RelatedWatcher(client, apiVersion, kind, @namespace, selector);
        var isFirst = _watches.Count == 0;
        _watches.Add(watch);
        _running.Add(RunAsync(watch, isFirst));
        return watch;
    }

    private async Task RunAsync(RelatedWatcher watch, bool isNeeded)
    {
        try
        {
            await watch.RunAsync(isNeeded, () => _changed.Writer.TryWrite(true), _ended.Token);
        }
        finally
        {
            _changed.Writer.TryWrite(true);
        }
    }

    /// <summary>The class that the PVC names, or the default class; null if it is missing or can't be read.</summary>
    private async Task<V1StorageClass?> StorageClassAsync(KubeClient client, CancellationToken cancellationToken)
    {
        const string DefaultAnnotation = "storageclass.kubernetes.io/is-default-class";
        try
        {
            var name = _object.As<V1PersistentVolumeClaim>().Spec?.StorageClassName;
            if (name == "")
                return null;
            if (name is not null)
                return await client.GetAsync<V1StorageClass>(null, name, cancellationToken);

            var classes = await client.ListAsync<V1StorageClass>("", null, cancellationToken);
            return classes.FirstOrDefault(storageClass => storageClass.GetAnnotation(DefaultAnnotation) == "true");
        }
        catch (KubeException)
        {
            return null;
        }
    }
}

/// <summary>Keeps the objects of one kind as a watch reports them.</summary>
internal sealed class RelatedWatcher(
    KubeClient client, string apiVersion, string kind, string? @namespace, KubeSelector? selector)
{
    private readonly ConditionalWeakTable<JsonObject, object> _models = [];
    private volatile IReadOnlyList<JsonObject>? _objects;

    /// <summary>Whether the existing objects have been read.</summary>
    public bool IsSynced => _objects is not null;

    public IReadOnlyList<JsonObject> Objects => _objects ?? [];

    /// <summary>The objects as typed models. Each version of an object is only converted once.</summary>
    /// <exception cref="KubeException">One of the objects can't be read.</exception>
    public IReadOnlyList<T> Read<T>() where T : class =>
        [.. Objects.Select(json => (T)_models.GetValue(json, KubeModels.As<T>))];

    /// <summary>Watches until cancelled, and calls <paramref name="onChange"/> after each change.</summary>
    /// <param name="isNeeded">
    /// True: an error of the API server is thrown. False: after an error, the wait continues without more objects of
    /// this kind.
    /// </param>
    public async Task RunAsync(bool isNeeded, Action onChange, CancellationToken cancellationToken)
    {
        try
        {
            var changes = client.WatchAsync(apiVersion, kind, @namespace, selector, null, cancellationToken);
            await foreach (var objects in changes)
            {
                _objects = objects;
                onChange();
            }
        }
        catch (Exception exception) when (!isNeeded && exception is (KubeException or DiagnosticException))
        {
            // For example without the permission to read events: the wait continues with less information.
            _objects ??= [];
            onChange();
        }
    }
}
