using System.Runtime.CompilerServices;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Files;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Agents;

/// <summary>
/// redisinfra:index:AgentFiles: the agent that this provider carries. It only writes the Secret. Pods get a new agent
/// when they are replaced, because the Secret's name is in their template.
/// </summary>
internal sealed class AgentFilesResource(ProviderEnvironment environment, EngineLog log)
    : ContentSecretResource<Components.AgentFiles, AgentFilesInputs>(environment, log)
{
    /// <summary>
    /// The name is an input, so that a provider with another agent makes an update. Inputs are also outputs, so a
    /// preview knows the new pod templates, even while other inputs are unknown.
    /// </summary>
    protected override Task<PropertyBag> CheckAsync(
        CheckRequest request, AgentFilesInputs? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var secretName = AgentFilesInputs.SecretName(request.NewInputs.Text("name") ?? "");
        return Task.FromResult(request.NewInputs.SetItem("secretName", new PropertyValue(secretName)));
    }

    protected override async IAsyncEnumerable<Drift> WatchAsync(
        AgentFilesInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var objects = await OpenAsync(inputs, cancellationToken);
        yield return await inputs.Secret.IsIntactAsync(objects, cancellationToken) ? Drift.None : Drift.Work;
    }
}
