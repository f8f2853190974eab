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
    /// Whether the resource needs an update although its declaration hasn't changed, for example because a server has
    /// lost its disk, or couldn't be checked. It warns of what an update can't correct, and changes nothing.
    /// </summary>
    /// <param name="request">The declared inputs, which haven't changed, and the last outputs.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    Task<bool> HasDriftedAsync(DiffRequest request, CancellationToken cancellationToken);
}
