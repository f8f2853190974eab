using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>
/// redisinfra:index:ServerClaim: does for a single server what a StatefulSet does with its claim template. It creates
/// the claim unless it exists, and never changes it: VolumeExpansion makes it grow.
/// </summary>
internal sealed class ServerClaimResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.ServerClaim, ServerClaimInputs>
{
    protected override async IAsyncEnumerable<Drift> WatchAsync(
        ServerClaimInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        yield return await objects.GetAsync(inputs.Place, cancellationToken) is null ? Drift.Work : Drift.None;
    }

    protected override async Task PreviewAsync(Change<ServerClaimInputs> change, CancellationToken cancellationToken)
    {
        if (change.IsNew)
            return;
        await environment.TryAsync(
            Timeouts.Preview,
            async token =>
            {
                await using var objects = await environment.OpenObjects(change.Inputs.Kubernetes, token);
                if (await objects.GetAsync(change.Inputs.Place, token) is null)
                    await WarnOfEmptyClaimAsync(change);
            },
            why => log.UncheckedAsync(change.Urn, new Unchecked("its PVC", why)), cancellationToken);
    }

    protected override Task RunAsync(Change<ServerClaimInputs> change, CancellationToken cancellationToken) => ActAsync(
        change.Inputs, "created", async () =>
        {
            var inputs = change.Inputs;
            await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
            if (await objects.GetAsync(inputs.Place, cancellationToken) is not { } found)
            {
                if (!change.IsNew)
                    await WarnOfEmptyClaimAsync(change);
                await objects.ApplyAsync(inputs.Declared(), cancellationToken);
            }
            else if (!inputs.Owns(found))
            {
                throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
                    inputs.Where, "The PVC already exists, and doesn't have the labels of this deployment."));
            }
            else if (found["metadata"]?["deletionTimestamp"] is not null)
            {
                throw new DiagnosticException(Failed(inputs, "used", "it is being deleted"));
            }
            else if (change.IsNew)
            {
                await log.InfoAsync(change.Urn, $"uses {inputs.Where}, which exists already, with its data");
            }
        });

    protected override Task RemoveAsync(Urn urn, ServerClaimInputs inputs, CancellationToken cancellationToken) =>
        inputs.Kubernetes.KeepsClaims
            ? log.InfoAsync(
                urn, $"keeps {inputs.Where} with its data, because it is declared to outlive its server. "
                + DestructiveAdvice.DeleteKeptData())
            : ActAsync(inputs, "deleted", async () =>
            {
                await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
                if (inputs.Kubernetes.Deployment is not null
                    && await HasServerAsync(objects, inputs.Kubernetes, cancellationToken))
                {
                    await log.InfoAsync(urn, $"keeps {inputs.Where} with its data, because its server still exists");
                    return;
                }

                await objects.DeleteAsync(inputs.Place, cancellationToken);
                await log.InfoAsync(urn, $"deletes {inputs.Where} with its data, as declared");
            });

    private Task WarnOfEmptyClaimAsync(Change<ServerClaimInputs> change) => log.WarnAsync(
        change.Urn, EffectKind.DataLoss,
        $"PVC {change.Inputs.Id} was deleted, and is created again. The new PVC is empty, unless the old volume was "
        + "kept and reserved for it: see docs/how-to/deleted-pvc.md");

    /// <summary>The workload is deleted first. If it still exists, only this resource is replaced or deleted.</summary>
    private static async Task<bool> HasServerAsync(
        IKubernetesObjects objects, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var isAnswered = false;
        foreach (var kind in (string[])["StatefulSet", "Deployment"])
        {
            try
            {
                var place = new ObjectText("apps/v1", kind, settings.Namespace, settings.Deployment!, "");
                if (await objects.GetAsync(place, cancellationToken) is { } found
                    && found["metadata"]?["deletionTimestamp"] is null && DeploymentLabels.IsOf(found, settings))
                {
                    return true;
                }

                isAnswered = true;
            }
            catch (KubeException exception) when (exception.IsForbidden && (isAnswered || kind == "StatefulSet"))
            {
                // The user only needs the rights for the kind that is declared. Without either, nobody knows.
            }
        }

        return false;
    }

    private static Task ActAsync(ServerClaimInputs inputs, string verb, Func<Task> act) =>
        act.ExplainedAsync(why => Failed(inputs, verb, why));

    private static Diagnostic Failed(ServerClaimInputs inputs, string verb, string why) =>
        KubernetesErrors.RequestFailed.At(inputs.Where, $"The PVC couldn't be {verb}: {why}.");
}
