using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental.Provider;
using RedisInfra.Redis.Diagnostics;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// Creates and updates objects by server-side apply, and waits until they are live. Like the official provider, it
/// refuses to create an object that exists, unless upsertExistingObjects is set.
/// </summary>
internal sealed class ObjectWriter(ICluster cluster, KubernetesSettings settings, Progress progress, TimeProvider time)
{
    private const int NotFound = 404;
    private const int Conflict = 409;
    private const int MaxAttempts = 5;
    private const string PastPending = "a new claim of a WaitForFirstConsumer class must become Pending, and this one "
        + "is Bound already (the annotation pulumi.com/skipAwait: \"true\" skips that wait)";

    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(500);

    public async Task<(string Id, Bag Outputs)> CreateAsync(
        Bag inputs, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var target = ObjectRef.Of(inputs);
        var manager = FieldManagers.Of(progress.Urn, inputs, Bag.Empty);
        try
        {
            target = await LocateAsync(target, cancellationToken);
            if (!settings.UpsertExisting && await cluster.GetAsync(target, cancellationToken) is { } live)
                throw new PluginException(Messages.Exists(target, FieldManagers.Names(live)));
        }
        catch (ClusterException e)
        {
            throw new PluginException(Messages.Refused(target, "created", e));
        }

        JsonObject applied;
        try
        {
            applied = await ApplyAsync(target, inputs, manager, cancellationToken);
            if (!settings.UpsertExisting && FieldManagers.GiveToCreator(applied, manager) is { } patch)
            {
                await cluster.MergePatchAsync(target, patch, CancellationToken.None);
                // The state needs the new resourceVersion, or the object would look changed.
                applied = await cluster.GetAsync(target, CancellationToken.None) ?? applied;
            }
        }
        catch (Exception e)
            when (e is not (PluginException or DiagnosticException) && !IsCancellation(e, cancellationToken))
        {
            // It may exist, so the state must know it. An update or a deletion is right in both cases.
            var reason = e is ClusterException refusal ? NotApplied(target, refusal).Message : e.Message;
            throw new ResourceInitException(target.Id, inputs, [reason]);
        }

        return (target.Id, await WaitAsync(target, applied, inputs, manager, timeout, isNew: true, cancellationToken));
    }

    public async Task<Bag> UpdateAsync(UpdateRequest request, CancellationToken cancellationToken)
    {
        var target = ObjectRef.Of(request.NewInputs).WithId(request.Id);
        var manager = FieldManagers.Of(progress.Urn, request.NewInputs, request.OldOutputs);
        try
        {
            target = await LocateAsync(target, cancellationToken);
            var live = await TakeOverAsync(target, manager, cancellationToken);
            var declared = KeepIgnored(live, request.NewInputs, request.IgnoreChanges);
            var applied = await ApplyAsync(target, declared, manager, cancellationToken);
            return await WaitAsync(
                target, applied, request.NewInputs, manager, request.Timeout, isNew: false, cancellationToken);
        }
        catch (ClusterException e)
        {
            throw NotApplied(target, e);
        }
    }

    /// <summary><paramref name="standing"/> is the id of the object that this creation replaces.</summary>
    public Task<Bag> PreviewCreateAsync(Bag inputs, string? standing, CancellationToken cancellationToken) =>
        PreviewAsync(ObjectRef.Of(inputs), inputs, "created", async target =>
        {
            if (await cluster.GetAsync(target, cancellationToken) is not { } live)
                return await DryRunAsync(target, inputs, Bag.Empty, cancellationToken);
            // A dry run would describe the object that is there now.
            return settings.UpsertExisting || target.Id == standing ? inputs
                : throw new PluginException(Messages.Exists(target, FieldManagers.Names(live)));
        }, cancellationToken);

    public Task<Bag> PreviewUpdateAsync(UpdateRequest request, CancellationToken cancellationToken) => PreviewAsync(
        ObjectRef.Of(request.NewInputs).WithId(request.Id), request.NewInputs, "updated",
        target => DryRunAsync(target, request.NewInputs, request.OldOutputs, cancellationToken), cancellationToken);

    /// <summary>The outputs that the cluster predicts, or only the inputs where it can't be asked yet.</summary>
    private async Task<Bag> PreviewAsync(
        ObjectRef target, Bag inputs, string verb, Func<ObjectRef, Task<Bag>> predict,
        CancellationToken cancellationToken)
    {
        try
        {
            return ObjectName.IsPlaceUnknown(inputs)
                || await cluster.LocateAsync(target, cancellationToken) is not { } served
                ? inputs : await predict(served);
        }
        catch (ClusterException e) when (e.TellsNothing)
        {
            return inputs;
        }
        catch (ClusterException e)
        {
            throw new PluginException(Messages.Refused(target, verb, e));
        }
    }

    private async Task<Bag> DryRunAsync(
        ObjectRef target, Bag inputs, Bag oldOutputs, CancellationToken cancellationToken)
    {
        if (inputs.HasUnknown())
            return inputs;
        var manager = FieldManagers.Of(progress.Urn, inputs, oldOutputs);
        var dryRun = await cluster.ApplyAsync(
            new(target, Body(target, inputs), manager, Force: true, DryRun: true), progress.Warn, cancellationToken);
        return Checkpoint.PreviewOutputs(dryRun, inputs, isNew: oldOutputs.IsEmpty);
    }

    /// <summary>Takes over the fields of other managers, as each update of the official provider does.</summary>
    /// <returns>The live object; null when there is none.</returns>
    private async Task<JsonObject?> TakeOverAsync(ObjectRef target, string manager, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            var live = await cluster.GetAsync(target, cancellationToken);
            try
            {
                if (live is not null && FieldManagers.TakeOver(live, manager) is { } patch)
                    await cluster.MergePatchAsync(target, patch, cancellationToken);
                return live;
            }
            catch (ClusterException e) when (e.Status == Conflict && attempt < MaxAttempts)
            {
                // The object has changed since it was read.
            }
        }
    }

    /// <exception cref="PluginException">The server has refused it.</exception>
    /// <exception cref="ClusterException">There was no answer, so it may have been applied.</exception>
    private async Task<JsonObject> ApplyAsync(
        ObjectRef target, Bag declared, string manager, CancellationToken cancellationToken)
    {
        var force = settings.PatchForce || Annotations.ForcesPatch(declared);
        var request = new ApplyRequest(target, Body(target, declared), manager, force, DryRun: false);
        var pause = s_firstPause;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                // Ctrl-C doesn't end a request that was sent: only its answer tells what exists.
                cancellationToken.ThrowIfCancellationRequested();
                return await cluster.ApplyAsync(request, progress.Warn, CancellationToken.None);
            }
            catch (ClusterException e) when (e.Status == NotFound && attempt < MaxAttempts)
            {
                // Its namespace may be created by the same run: the program doesn't have to declare that dependency.
                progress.Report($"retry {attempt}: {e.Message}");
                await Task.Delay(pause, time, cancellationToken);
                pause *= 2;
            }
            catch (ClusterException e) when (e.IsFieldConflict)
            {
                throw new PluginException(Messages.Conflict(target, manager, e.Message));
            }
            catch (ClusterException e) when (!e.HasNoAnswer)
            {
                throw NotApplied(target, e);
            }
        }
    }

    /// <summary>
    /// Waits until the object is live, and returns its outputs. It exists already, so whatever fails, Ctrl-C too, is
    /// reported in the way that puts it into the state.
    /// </summary>
    private async Task<Bag> WaitAsync(
        ObjectRef target, JsonObject applied, Bag inputs, string manager, TimeSpan timeout, bool isNew,
        CancellationToken cancellationToken)
    {
        WaitResult result;
        try
        {
            result = Annotations.SkipsAwait(inputs) || Annotations.OnlyAwaitsExistence(inputs) ? new(applied, [])
                : isNew && await IsPastPendingAsync(applied, cancellationToken) ? new(applied, [PastPending])
                : await cluster.WaitUntilLiveAsync(
                    applied, Annotations.Timeout(inputs, timeout), progress.Report, cancellationToken);
        }
        catch (Exception e)
        {
            result = new(applied, [IsCancellation(e, cancellationToken) ? "the wait was cancelled" : e.Message]);
        }

        var outputs = Checkpoint.Outputs(result.Live, inputs, manager);
        return result.Problems.Count == 0 ? outputs : throw new ResourceInitException(
            target.Id, outputs, [.. result.Problems.Select(problem => Messages.NotLive(target, problem))]);
    }

    /// <summary>
    /// The official provider waits until a new claim of a WaitForFirstConsumer class is Pending, so it fails for one
    /// that is Bound already. The stand-in fails too, without the five minutes.
    /// </summary>
    private async Task<bool> IsPastPendingAsync(JsonObject applied, CancellationToken cancellationToken)
    {
        if ((string?)applied["kind"] != "PersistentVolumeClaim" || (string?)applied["status"]?["phase"] != "Bound"
            || (string?)applied["spec"]?["storageClassName"] is not { Length: > 0 } name)
        {
            return false;
        }

        var found = await cluster.GetAsync(new("storage.k8s.io/v1", "StorageClass", null, name), cancellationToken);
        return (string?)found?["volumeBindingMode"] == "WaitForFirstConsumer";
    }

    private async Task<ObjectRef> LocateAsync(ObjectRef target, CancellationToken cancellationToken) =>
        await cluster.LocateAsync(target, cancellationToken)
        ?? throw new PluginException(Messages.NotServed(target));

    private static bool IsCancellation(Exception e, CancellationToken cancellationToken) =>
        e is OperationCanceledException && cancellationToken.IsCancellationRequested;

    private static PluginException NotApplied(ObjectRef target, ClusterException error) =>
        new(Messages.Refused(target, "applied", error));

    private static Bag KeepIgnored(JsonObject? live, Bag inputs, ImmutableArray<string> ignored)
    {
        if (live is null || ignored.IsDefaultOrEmpty)
            return inputs;
        var present = PropertyJson.ToBag(live);
        return ignored.Select(PropertyPath.Parse)
            .Aggregate(inputs, (bag, path) => PropertyValues.Copy(present, bag, path.AsSpan()));
    }

    private static JsonObject Body(ObjectRef target, Bag inputs)
    {
        var body = PropertyJson.ToJson(inputs.Remove("status"));
        if (body["metadata"] is JsonObject metadata)
        {
            metadata.Remove("namespace");
            if (target.Namespace is not null)
                metadata["namespace"] = target.Namespace;
        }

        return body;
    }
}
