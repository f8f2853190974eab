using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;
using Alias = RedisInfra.Model.Takeover.Alias;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// redisinfra:index:Aliases: keeps the other names of a deployment. Only a takeover changes a Service of somebody else.
/// </summary>
internal sealed class AliasesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Aliases, AliasInputs>
{
    protected override async IAsyncEnumerable<Drift> WatchAsync(
        AliasInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var client = await environment.OpenClient(inputs.Kubernetes, cancellationToken);
        var aliases = await new AliasServices(client, inputs).ReadAsync(isTls: null, cancellationToken);
        yield return new(aliases.Any(alias => !alias.IsForeign && !alias.Plan.IsDone), [.. Foreign(inputs, aliases)]);
    }

    protected override async Task PreviewAsync(Change<AliasInputs> change, CancellationToken cancellationToken)
    {
        foreach (var (place, name) in Removed(change))
            await log.WarnAsync(change.Urn, $"the Service {place}/{name} is deleted: its clients lose their servers");
    }

    protected override async Task RunAsync(Change<AliasInputs> change, CancellationToken cancellationToken)
    {
        await using var client = await environment.OpenClient(change.Inputs.Kubernetes, cancellationToken);
        var services = new AliasServices(client, change.Inputs);
        var aliases = await services.ReadAsync(isTls: null, cancellationToken);
        foreach (var warning in Foreign(change.Inputs, aliases))
            await log.WarnAsync(change.Urn, $"{warning}");
        foreach (var alias in aliases.Where(alias => !alias.IsForeign))
            await services.ApplyAsync(alias, isDryRun: false, cancellationToken);
        await services.DeleteAsync(Removed(change), cancellationToken);
    }

    protected override Task RemoveAsync(Urn urn, AliasInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            async _ =>
            {
                await using var client = await environment.OpenClient(inputs.Kubernetes, cancellationToken);
                await new AliasServices(client, inputs).DeleteAsync(inputs.Routes.Places, cancellationToken);
            },
            why => log.UncheckedAsync(urn, new Unchecked("its aliases", why)), cancellationToken);

    private static IEnumerable<(string, string)> Removed(Change<AliasInputs> change) =>
        change.Old?.Routes.Places.Except(change.Inputs.Routes.Places) ?? [];

    private static IEnumerable<Diagnostic> Foreign(AliasInputs inputs, IEnumerable<Alias> aliases) =>
        from alias in aliases
        where alias.IsForeign && !inputs.Routes.IsRehearsal
        select TakeoverErrors.ServiceNotSwitchable.At(
            inputs.Id, $"The Service of the alias {alias} belongs to others, so it is left as it is.",
            remedy: "Only the switch of a takeover changes such a Service. Without a takeover, remove the alias.") with
        {
            Severity = Severity.Warning,
        };
}
