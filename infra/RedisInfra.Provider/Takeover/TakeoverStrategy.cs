using Pulumi.Experimental.Provider;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>The DataImport of a takeover: copies the keys and switches the clients, when the servers work.</summary>
internal sealed class TakeoverStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImport, TakeoverSpec, TakeoverInputs>(inputs => new(inputs)), IStrategy
{
    public string Kind => TakeoverSpec.Kind;

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, TakeoverInputs inputs, CancellationToken cancellationToken) =>
        inputs.IsUnfinishedAsync(environment, log, request.Urn, cancellationToken);

    protected override Task RunAsync(Change<TakeoverInputs> change, CancellationToken cancellationToken) =>
        change.Inputs.ApplyAsync(
            environment, log, change,
            async (run, cancellationToken) =>
            {
                if (await run.RunAsync(cancellationToken) is { } summary)
                    await log.InfoAsync(change.Urn, summary);
            },
            cancellationToken);
}
