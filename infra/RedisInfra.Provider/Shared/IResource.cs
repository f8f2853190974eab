using Pulumi.Experimental.Provider;

namespace RedisInfra.Provider.Shared;

/// <summary>One custom resource of the provider.</summary>
internal interface IResource
{
    ObjectSchema Schema { get; }

    Task<CheckResponse> CheckAsync(CheckRequest request, CancellationToken cancellationToken);

    DiffResponse Diff(DiffRequest request);

    Task<CreateResponse> CreateAsync(CreateRequest request, CancellationToken cancellationToken);

    Task<UpdateResponse> UpdateAsync(UpdateRequest request, CancellationToken cancellationToken);

    Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken);

    Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken);

    /// <summary>
    /// Observes the resource's servers repeatedly. They may need an update although the declaration hasn't changed, for
    /// example because a server has lost its disk or addresses have changed. Changes nothing.
    /// </summary>
    /// <param name="request">The declared inputs, which haven't changed, and the last outputs.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    IAsyncEnumerable<Drift> WatchAsync(DiffRequest request, CancellationToken cancellationToken);
}
