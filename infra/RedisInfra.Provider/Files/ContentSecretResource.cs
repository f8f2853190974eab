using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>
/// A resource that is a <see cref="ContentSecret"/>. Other files are an update, never a replacement, so no engine
/// deletes a Secret that pods still mount, or a Secret that is declared again after a failed change.
/// </summary>
internal abstract class ContentSecretResource<TDeclaration, TInputs>(ProviderEnvironment environment, EngineLog log)
    : Resource<TDeclaration, TInputs>
    where TDeclaration : CustomResource where TInputs : class, IInputs<TInputs>, IContentSecretInputs
{
    protected Task<IKubernetesObjects> OpenAsync(TInputs inputs, CancellationToken cancellationToken) =>
        environment.OpenObjects(inputs.Kubernetes, cancellationToken);

    protected override async Task RunAsync(Change<TInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var secret = inputs.Secret;
        await using var objects = await OpenAsync(inputs, cancellationToken);
        await ExplainAsync(inputs, "created", () => secret.WriteAsync(objects, cancellationToken));
        try
        {
            await secret.DeleteUnusedAsync(objects, secret.Name, cancellationToken);
        }
        catch (KubeException exception)
        {
            await log.InfoAsync(change.Urn, NotDeleted(inputs, exception.Message, Severity.Info));
        }
    }

    protected override Task RemoveAsync(Urn urn, TInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            objects => ExplainAsync(
                inputs, "deleted", () => inputs.Secret.DeleteUnusedAsync(objects, kept: null, cancellationToken)),
            why => log.WarnAsync(urn, NotDeleted(inputs, why, Severity.Warning)),
            cancellationToken);

    private static string NotDeleted(TInputs inputs, string why, Severity severity)
    {
        var finding = KubernetesErrors.ObjectsLeftBehind.At(
            inputs.Where, $"Unused Secrets couldn't be deleted: {why.TrimEnd('.')}.",
            remedy: "They do no harm, so nothing has to be done.");
        return $"{finding with { Severity = severity }}";
    }

    private static Task ExplainAsync(TInputs inputs, string verb, Func<Task> act) =>
        act.ExplainedAsync(why => KubernetesErrors.RequestFailed.At(
            inputs.Where, $"{inputs.Secret.Place.Words} couldn't be {verb}: {why}."));
}
