using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>redisinfra:index:PodFiles: the configuration and the start scripts of a workload's pods.</summary>
internal sealed class PodFilesResource(ProviderEnvironment environment, EngineLog log)
    : ContentSecretResource<Components.PodFiles, PodFilesInputs>(environment, log)
{
    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var inputs = Require(OldOf(request.Inputs, request.Outputs));
        await using var objects = await OpenAsync(inputs, cancellationToken);
        return await inputs.Secret.IsIntactAsync(objects, cancellationToken)
            ? await base.ReadAsync(request, cancellationToken)
            : new ReadResponse { Id = "" };
    }
}
