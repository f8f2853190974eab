using RedisInfra.Embedded.Engine.Deploy;
using RedisInfra.Embedded.Engine.Providers;
using RedisInfra.Embedded.Engine.Registry;
using RedisInfra.Embedded.Engine.State;
using RedisInfra.Model.Diagnostics;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Embedded.Engine.Steps;

/// <summary>
/// Carries out steps. Every change is written to the state on disk before the provider is called, and its result
/// afterwards.
/// </summary>
internal sealed class StepExecutor(RunContext run)
{
    /// <returns>The resource after the step; null when it was deleted.</returns>
    /// <exception cref="RunStoppedException">The step failed, which was reported, or no further step
    /// starts.</exception>
    public async Task<ResourceState?> RunAsync(Step step)
    {
        using var slot = await TakeSlotAsync();
        run.ThrowIfStopped();
        var started = run.Reporter.Started(step.Describe());
        try
        {
            var done = step.Op is StepOp.Refresh
                ? await RefreshAsync(step) : step with { New = await CarryOutAsync(step, slot) };
            run.Reporter.Ended(done.Describe(), started);
            return done.New;
        }
        catch (Exception e)
        {
            if (!IsCancellation(e))
                run.Reporter.Error(step.Urn, (e as StepFailure)?.InnerException ?? e);
            run.Reporter.Failed(step.Describe(), started);
            run.Fail();
            throw new RunStoppedException(e);
        }
    }

    private bool IsCancellation(Exception e) =>
        e is OperationCanceledException && run.Tokens.Stop.IsCancellationRequested;

    private async Task<Slot> TakeSlotAsync()
    {
        try
        {
            await run.Slots.WaitAsync(run.Tokens.Stop);
            return new Slot(run.Slots);
        }
        catch (OperationCanceledException e)
        {
            throw new RunStoppedException(e);
        }
    }

    private Task<ResourceState?> CarryOutAsync(Step step, Slot slot) => step.Op switch
    {
        StepOp.Same => SameAsync(step),
        StepOp.Create or StepOp.CreateReplacement => CreateAsync(step, slot),
        StepOp.Update => UpdateAsync(step, slot),
        StepOp.Replace => Task.FromResult(step.New),
        StepOp.Delete or StepOp.DeleteReplaced => DeleteAsync(step, slot),
        StepOp.Read or StepOp.Import => AdoptAsync(step, slot),
        _ => throw new InvalidOperationException($"bug in RedisInfra: no step {step.Op}"),
    };

    private Task<ResourceState?> SameAsync(Step step) => Task.FromResult(run.Journal.Together(() =>
    {
        run.Journal.End(step.Resumes);
        run.Journal.Put(step.Old, step.New!);
        return step.New;
    }));

    private async Task<ResourceState?> CreateAsync(Step step, Slot slot)
    {
        var wanted = step.New!;
        if (await ProviderAsync(wanted) is not { } provider)
            return PutNew(step, Stamp(wanted));
        if (await IsObstructedAsync(step, provider))
            return PutNew(step, Stamp(wanted with { Outputs = wanted.Inputs }));
        if (run.IsPreview || Urns.IsProviderType(wanted.Type))
        {
            var (id, outputs) = await run.CallAsync(token => provider.CreateAsync(wanted, run.IsPreview, token));
            return PutNew(step, Stamp(wanted with { Id = id, Outputs = outputs }));
        }

        return await WithPendingAsync(step, slot, OperationType.Creating, wanted, async token =>
        {
            var (id, outputs) = await provider.CreateAsync(wanted, preview: false, token);
            return wanted with { Id = id, Outputs = outputs };
        }, made => PutNew(step, Stamp(made)));
    }

    /// <summary>
    /// Whether an existing resource that the state doesn't know is in the way; only one that an interrupted creation
    /// left is taken over. This is checked before the operation is pending, because the next run would take the
    /// resource for such a leftover. A preview continues after it, to report all of them.
    /// </summary>
    private async Task<bool> IsObstructedAsync(Step step, IResourceProvider provider)
    {
        if (step.Resumes is not null)
            return false;
        // The old resource is only reported as deleted so far.
        var isGone = step.Difference.DeleteBeforeReplace || step.Old is { PendingReplacement: true };
        var standing = run.IsPreview && isGone ? step.Old?.Id : null;
        var obstacle = await run.CallAsync(token =>
            provider.FindObstacleAsync(step.New!, standing, run.IsPreview, token));
        if (obstacle is null)
            return false;
        if (!run.IsPreview)
            throw new DiagnosticException(obstacle);
        run.Reporter.Error(step.Urn, obstacle.ToString());
        run.MarkFailed();
        return true;
    }

    private async Task<ResourceState?> UpdateAsync(Step step, Slot slot)
    {
        var (old, wanted) = (step.Old!, step.New!);
        if (await ProviderAsync(wanted) is not { } provider)
            return PutOver(old, Modified(wanted));
        if (run.IsPreview || Urns.IsProviderType(wanted.Type))
        {
            var outputs = await run.CallAsync(token => provider.UpdateAsync(old, wanted, run.IsPreview, token));
            return PutOver(old, Modified(wanted with { Outputs = outputs }));
        }

        return await WithPendingAsync(step, slot, OperationType.Updating, wanted, async token =>
            wanted with { Outputs = await provider.UpdateAsync(old, wanted, preview: false, token) },
            made => PutOver(old, Modified(made)));
    }

    private async Task<ResourceState?> DeleteAsync(Step step, Slot slot)
    {
        var old = step.Old!;
        var isCall = old.Custom && !old.External && !old.RetainOnDelete && !old.PendingReplacement && !step.OnlyForgets
            && !Urns.IsProviderType(old.Type);
        if (run.IsPreview || !isCall)
        {
            run.Journal.Together(() => TakeOut(step));
            return null;
        }

        var provider = (await ProviderAsync(old))!;
        await WithPendingAsync(step, slot, OperationType.Deleting, old, async token =>
        {
            await provider.DeleteAsync(old, token);
            return old;
        }, _ => TakeOut(step));
        return null;
    }

    private async Task<ResourceState?> AdoptAsync(Step step, Slot slot)
    {
        if (step.New!.Id.Length > 0 && step.Op == StepOp.Import)
            return PutNew(step, Stamp(step.New));
        var provider = (await ProviderAsync(step.New))!;
        var type = step.Op == StepOp.Read ? OperationType.Reading : OperationType.Importing;
        return await WithPendingAsync(step, slot, type, step.New, async token =>
        {
            var found = await provider.ReadAsync(step.New with { Outputs = Bag.Empty }, step.ReadId, token)
                ?? throw new InvalidOperationException($"resource '{step.ReadId}' does not exist");
            var inputs = step.New.Inputs.IsEmpty && found.Inputs is { } read ? read : step.New.Inputs;
            return step.New with { Id = found.Id, Inputs = inputs, Outputs = found.Outputs };
        }, made => PutNew(step, Stamp(made)));
    }

    private async Task<Step> RefreshAsync(Step step)
    {
        var old = step.Old!;
        var provider = (await ProviderAsync(old))!;
        if (await run.CallAsync(token => provider.ReadAsync(old, old.Id, token)) is not { } found)
        {
            run.Journal.Remove(old);
            return step with { New = null };
        }

        var inputs = found.Inputs ?? old.Inputs;
        var read = old with { Id = found.Id, Inputs = inputs, Outputs = found.Outputs, InitErrors = [] };
        // The existing resource is the old side here: the difference shows what an update would change back.
        return step with
        {
            Difference = await run.CallAsync(token => provider.DiffAsync(read, old.Inputs, old.IgnoreChanges, token)),
            New = StateEquality.Same(old, read) ? old : PutOver(old, Modified(read)),
        };
    }

    private async Task<ResourceState?> WithPendingAsync(
        Step step, Slot slot, OperationType type, ResourceState subject,
        Func<CancellationToken, Task<ResourceState>> call, Func<ResourceState, ResourceState?> commit)
    {
        var operation = run.Journal.Together(() =>
        {
            var begun = new PendingOperation(subject, type);
            run.Journal.Begin(begun);
            run.Journal.End(step.Resumes);
            return begun;
        });
        await run.Journal.SaveAsync();
        ResourceState made;
        StepFailure? failure = null;
        try
        {
            made = await run.CallAsync(call);
        }
        catch (ResourceInitException e)
        {
            // The resource exists but didn't become live: it is recorded, and the next run updates it again.
            made = subject with
            {
                Id = e.Id,
                InitErrors = e.Reasons,
                Outputs = PropertyBags.MarkSecrets(
                    PropertyBags.WithoutDependencies(e.Outputs), subject.Inputs, subject.AdditionalSecretOutputs),
            };
            failure = new StepFailure(e);
        }
        catch (Exception e) when (e is not OutcomeUnknownException && !run.Tokens.Stop.IsCancellationRequested)
        {
            run.Journal.End(operation);
            await run.Journal.SaveAsync();
            throw;
        }

        // The provider is done: another step may begin, and its record is written together with this result.
        slot.Dispose();
        // An interrupted call may have had its effect, so its operation stays pending and the next run checks it.
        var result = run.Journal.Together(() =>
        {
            run.Journal.End(operation);
            return commit(made);
        });
        await run.Journal.SaveAsync();
        return failure is null ? result : throw failure;
    }

    /// <summary>
    /// Puts a new resource into the place that was kept for it; a resource that it replaces waits for its deletion.
    /// </summary>
    private ResourceState PutNew(Step step, ResourceState made)
    {
        var occupant = run.Journal.Find(r => !r.Delete && (r.Urn == made.Urn || r.Urn == step.Old?.Urn));
        if (occupant is null or { PendingReplacement: true } or { External: true })
        {
            run.Journal.Put(occupant, made);
            return made;
        }

        run.Journal.Put(occupant, occupant with { Delete = true, Protect = false });
        run.Journal.Put(null, made);
        return made;
    }

    private ResourceState PutOver(ResourceState old, ResourceState made)
    {
        run.Journal.Put(old, made);
        return made;
    }

    private ResourceState TakeOut(Step step)
    {
        var old = step.Old!;
        if (step.KeepsPlaceholder)
            run.Journal.Put(old, old with { PendingReplacement = true });
        else
            run.Journal.Remove(old);
        run.Journal.End(step.Resumes);
        return old;
    }

    private async Task<IResourceProvider?> ProviderAsync(ResourceState resource) =>
        Urns.IsProviderType(resource.Type) ? run.Registry.ForProviders
        : resource.Provider.Length == 0 ? null
        : await run.Registry.GetAsync(resource.Provider);

    private ResourceState Stamp(ResourceState made)
    {
        var now = StateTime.Now(run.Host.Clock);
        return made with { Created = now, Modified = now };
    }

    private ResourceState Modified(ResourceState made) => made with { Modified = StateTime.Now(run.Host.Clock) };

    /// <summary>One of the steps that may run at the same time; released once.</summary>
    private sealed class Slot(SemaphoreSlim slots) : IDisposable
    {
        private int _isFree;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isFree, 1) == 0)
                slots.Release();
        }
    }

    /// <summary>The step failed after the state was written with its result.</summary>
    private sealed class StepFailure(Exception cause) : Exception(cause.Message, cause);
}
