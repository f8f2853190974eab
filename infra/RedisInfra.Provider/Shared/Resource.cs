using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The lifecycle of a resource. Subclasses implement the preview, the creation or update, and the deletion. Each
/// operation first observes the current state, so it continues where an interrupted run stopped.
/// </summary>
/// <typeparam name="TDeclaration">
/// The resource's class in the components, which declares its inputs and outputs.
/// </typeparam>
/// <typeparam name="TSpec">The spec record among the inputs.</typeparam>
/// <typeparam name="TInputs">The type in which the subclass gets the spec and the other inputs.</typeparam>
/// <param name="combine">Creates that type from inputs that are known.</param>
internal abstract class Resource<TDeclaration, TSpec, TInputs>(Func<SpecInputs<TSpec>, TInputs> combine) : IResource
    where TDeclaration : CustomResource where TInputs : class
{
    public ObjectSchema Schema { get; } = ObjectSchema.For<TDeclaration>();

    /// <summary>
    /// The outputs that aren't copies of inputs. They are unknown in a preview, unless <c>Expect</c> gives them a
    /// value.
    /// </summary>
    protected virtual IEnumerable<string> ComputedOutputs => Schema.Outputs;

    /// <summary>Reports what would be done. A preview doesn't fail because nothing exists yet.</summary>
    protected virtual Task PreviewAsync(Change<TInputs> change, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    /// <summary>Reports that the preview can't know what would be done: some inputs aren't known yet.</summary>
    protected virtual Task PreviewUnknownAsync(Urn urn) => Task.CompletedTask;

    /// <summary>Does the same as <see cref="PreviewUnknownAsync"/> for a resource that exists already.</summary>
    protected virtual Task PreviewUnknownUpdateAsync(Urn urn, PropertyBag bag, PropertyBag oldBag) =>
        PreviewUnknownAsync(urn);

    protected abstract Task RunAsync(Change<TInputs> change, CancellationToken cancellationToken);

    /// <summary>Cleans up when the resource is deleted.</summary>
    protected virtual Task RemoveAsync(Urn urn, TInputs inputs, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    /// <summary>Checks inputs against the cluster, and may set some.</summary>
    /// <param name="request">The new and the old inputs.</param>
    /// <param name="inputs">The new inputs as they were read; null when some are invalid or not known yet.</param>
    /// <param name="failures">Errors so far; new ones are added.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The inputs for the state.</returns>
    protected virtual Task<PropertyBag> CheckAsync(
        CheckRequest request, TInputs? inputs, List<CheckFailure> failures, CancellationToken cancellationToken) =>
        Task.FromResult(request.NewInputs);

    protected virtual string IdOf(PropertyBag bag, TInputs inputs)
    {
        var kubernetes = KubernetesSettings.In(bag);
        return $"{kubernetes?.Namespace}/{kubernetes?.Deployment}";
    }

    /// <summary>The outputs that are known before anything is done.</summary>
    protected virtual IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag) => [];

    /// <inheritdoc cref="IResource.HasDriftedAsync" path="/summary"/>
    protected virtual Task<bool> HasDriftedAsync(
        DiffRequest request, TInputs inputs, CancellationToken cancellationToken) => Task.FromResult(false);

    public async Task<CheckResponse> CheckAsync(CheckRequest request, CancellationToken cancellationToken)
    {
        var failures = new List<CheckFailure>();
        var inputs = Read(request.NewInputs, failures);
        var checkedInputs = await CheckAsync(request, inputs, failures, cancellationToken);
        return new CheckResponse { Inputs = checkedInputs, Failures = [.. failures.Select(Hide)] };

        // The engine prints the value of the property that a failure names, with its secrets in clear text.
        CheckFailure Hide(CheckFailure failure) =>
            request.NewInputs.Find(failure.Property) is { } value && PropertyValues.HasSecret(value)
                ? new CheckFailure("", $"{failure.Property}: {failure.Reason}") : failure;
    }

    /// <summary>Every changed input is an update; another namespace is a replacement.</summary>
    public virtual DiffResponse Diff(DiffRequest request) =>
        PropertyValues.Difference(ComparedIn(BaselineOf(request)), ComparedIn(request.NewInputs), Schema.Identity);

    public virtual async Task<CreateResponse> CreateAsync(CreateRequest request, CancellationToken cancellationToken)
    {
        var (id, outputs) = await ApplyAsync(
            request.Urn, request.Inputs, PropertyBag.Empty, PropertyBag.Empty, request.Timeout, request.Preview,
            cancellationToken);
        return new CreateResponse { Id = id, Outputs = outputs };
    }

    public async Task<UpdateResponse> UpdateAsync(UpdateRequest request, CancellationToken cancellationToken)
    {
        var (_, outputs) = await ApplyAsync(
            request.Urn, request.NewInputs, request.OldInputs, request.OldOutputs,
            request.Timeout, request.Preview, cancellationToken);
        return new UpdateResponse { Outputs = outputs };
    }

    /// <summary>Returns the state as it is: by default there is nothing to read.</summary>
    public virtual Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new ReadResponse
        {
            Id = request.Id,
            Inputs = request.Inputs,
            Outputs = new Dictionary<string, PropertyValue>(request.Outputs),
        });

    public virtual Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken) =>
        RemoveAsync(request.Urn, Require(request.OldInputs), cancellationToken);

    public async Task<bool> HasDriftedAsync(DiffRequest request, CancellationToken cancellationToken) =>
        Read(request.NewInputs) is { } inputs && await HasDriftedAsync(request, inputs, cancellationToken);

    /// <summary>Reads the inputs; null if an input is invalid or not known yet.</summary>
    protected TInputs? Read(PropertyBag bag, List<CheckFailure>? failures = null, PropertyBag? other = null)
    {
        var malformed = Schema.Check(bag).ToList();
        failures?.AddRange(malformed);
        // The digests and generations of the workloads may be unknown, because only the update needs all of them.
        // Without the declared maxmemory, a preview only leaves out one check.
        var hasUnknown = KubernetesSettings.WithoutLabels(bag).Any(input =>
            input.Key is not ("workloads" or "generations" or "maxMemory") && PropertyValues.HasUnknown(input.Value));
        if (malformed.Count > 0 || hasUnknown)
            return null;

        try
        {
            return combine(new SpecInputs<TSpec>(bag, other ?? PropertyBag.Empty));
        }
        catch (DiagnosticException exception)
        {
            failures?.Add(new CheckFailure("", exception.Message));
            return null;
        }
    }

    /// <summary>Reads inputs that were checked before.</summary>
    /// <exception cref="InvalidOperationException">An input is invalid or unknown.</exception>
    protected TInputs Require(PropertyBag bag, PropertyBag? other = null)
    {
        var failures = new List<CheckFailure>();
        return Read(bag, failures, other) ?? throw new InvalidOperationException(failures.Count == 0
            ? "inputs aren't known"
            : string.Join(Environment.NewLine, failures.Select(failure => failure.Reason)));
    }

    /// <summary>
    /// The outputs: the inputs, with passwords marked as secrets, and the expected values of the other outputs.
    /// </summary>
    protected Dictionary<string, PropertyValue> OutputsOf(PropertyBag bag)
    {
        var outputs = new Dictionary<string, PropertyValue>(bag, StringComparer.Ordinal);
        foreach (var name in Schema.Secrets)
        {
            if (bag.Find(name) is { } secret)
                outputs[name] = secret.WithSecret(true);
        }

        foreach (var name in ComputedOutputs)
            outputs[name] = PropertyValue.Computed;
        foreach (var (name, value) in Expect(bag))
            outputs[name] = value;
        return outputs;
    }

    /// <summary>The old inputs that a diff compares with. See <see cref="ForcedUpdate"/>.</summary>
    protected static PropertyBag BaselineOf(DiffRequest request) =>
        ForcedUpdate.Baseline(request.OldInputs, request.NewInputs);

    /// <summary>The inputs whose change causes an update.</summary>
    protected virtual PropertyBag ComparedIn(PropertyBag inputs) => inputs;

    protected PropertyBag InputsIn(PropertyBag outputs) =>
        outputs.RemoveRange(outputs.Keys.Except(Schema.Inputs));

    private async Task<(string Id, Dictionary<string, PropertyValue> Outputs)> ApplyAsync(
        Urn urn, PropertyBag bag, PropertyBag oldBag, PropertyBag oldOutputs, TimeSpan timeout, bool preview,
        CancellationToken cancellationToken)
    {
        var inputs = preview ? Read(bag, other: oldBag) : Require(bag, oldBag);
        var old = oldBag.IsEmpty ? null : Require(oldBag, other: bag);
        var outputs = OutputsOf(bag);
        if (inputs is null)
        {
            await (oldBag.IsEmpty ? PreviewUnknownAsync(urn) : PreviewUnknownUpdateAsync(urn, bag, oldBag));
            return ("", outputs);
        }

        var change = new Change<TInputs>(urn, inputs, old, oldOutputs, outputs, timeout);
        await (preview ? PreviewAsync(change, cancellationToken) : RunAsync(change, cancellationToken));
        return (IdOf(bag, inputs), outputs);
    }
}

/// <summary>A resource that works with its inputs as they are.</summary>
internal abstract class Resource<TDeclaration, TSpec>()
    : Resource<TDeclaration, TSpec, SpecInputs<TSpec>>(inputs => inputs)
    where TDeclaration : CustomResource;
