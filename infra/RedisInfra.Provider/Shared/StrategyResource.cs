using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>What a resource does for one value of its input <c>kind</c>.</summary>
internal interface IStrategy : IResource
{
    string Kind { get; }
}

/// <summary>A resource whose input <c>kind</c> chooses a strategy. The kind of a resource never changes.</summary>
internal sealed class StrategyResource(params IReadOnlyList<IStrategy> strategies) : IResource
{
    private const string KindInput = "kind";

    public ObjectSchema Schema => strategies[0].Schema;

    public Task<CheckResponse> CheckAsync(CheckRequest request, CancellationToken cancellationToken) =>
        StrategyFor(request.NewInputs).CheckAsync(request, cancellationToken);

    public DiffResponse Diff(DiffRequest request) => StrategyFor(request.NewInputs).Diff(request);

    public Task<CreateResponse> CreateAsync(CreateRequest request, CancellationToken cancellationToken) =>
        StrategyFor(request.Inputs).CreateAsync(request, cancellationToken);

    public Task<UpdateResponse> UpdateAsync(UpdateRequest request, CancellationToken cancellationToken) =>
        StrategyFor(request.NewInputs).UpdateAsync(request, cancellationToken);

    /// <summary><c>pulumi import</c> only sends an id, which says neither the kind nor the servers.</summary>
    public Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        if (request.Inputs.Find(KindInput) is null)
            throw new DiagnosticException(ProviderErrors.CannotImport.At(request.Id));
        return StrategyFor(request.Inputs).ReadAsync(request, cancellationToken);
    }

    public Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken) =>
        StrategyFor(request.OldInputs).DeleteAsync(request, cancellationToken);

    public Task<bool> HasDriftedAsync(DiffRequest request, CancellationToken cancellationToken) =>
        StrategyFor(request.NewInputs).HasDriftedAsync(request, cancellationToken);

    private IStrategy StrategyFor(PropertyBag bag)
    {
        var kind = bag.Require<string>(KindInput);
        return strategies.FirstOrDefault(strategy => strategy.Kind == kind)
            ?? throw InputValues.Invalid(KindInput, $"There is no kind \"{kind}\".");
    }
}
