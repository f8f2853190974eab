using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Agents;

/// <summary>
/// redisinfra:index:AgentFiles: the agent's program, in a ConfigMap whose name never changes.
/// </summary>
internal sealed class AgentFilesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.AgentFiles, AgentFilesInputs>
{
    protected override Task<PropertyBag> CheckAsync(
        CheckRequest request, AgentFilesInputs? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken) =>
        Task.FromResult(request.NewInputs.SetItem("build", new PropertyValue(AgentProgram.Digest)));

    protected override async IAsyncEnumerable<Drift> WatchAsync(
        AgentFilesInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var found = await objects.GetAsync(inputs.Place, cancellationToken);
        yield return JsonNode.DeepEquals(found?["binaryData"], AgentFilesInputs.Data) ? Drift.None : Drift.Work;
    }

    protected override Task RunAsync(Change<AgentFilesInputs> change, CancellationToken cancellationToken) => ActAsync(
        change.Inputs, "written", async () =>
        {
            await using var objects = await environment.OpenObjects(change.Inputs.Kubernetes, cancellationToken);
            await objects.ApplyAsync(change.Inputs.Map, cancellationToken);
        });

    protected override Task RemoveAsync(Urn urn, AgentFilesInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            objects => ActAsync(inputs, "deleted", () => objects.DeleteAsync(inputs.Place, cancellationToken)),
            why => log.WarnAsync(
                urn, $"{Failure(inputs, "deleted", why.TrimEnd('.')) with { Severity = Severity.Warning }}"),
            cancellationToken);

    private static Task ActAsync(AgentFilesInputs inputs, string verb, Func<Task> act) =>
        act.ExplainedAsync(why => Failure(inputs, verb, why));

    private static Diagnostic Failure(AgentFilesInputs inputs, string verb, string why) => new(
        "RI4632", inputs.Place.Words, $"it should be {verb}", $"that failed: {why}",
        "Check that its namespace exists and that you have the right to do this, then run up again");
}
