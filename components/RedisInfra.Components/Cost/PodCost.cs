using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Cost;

namespace RedisInfra.Components;

/// <summary>
/// Reads from a pod spec what its pods cost. Each value is read by itself, so that an unknown image or namespace hides
/// no amount. Arguments are copied first, because reading a list or map that isn't set would add an empty one.
/// </summary>
internal static class PodCost
{
    /// <summary>The requests of so many pods, and the PVCs that are created and deleted with them.</summary>
    public static async Task<Totals> ReadAsync(PodSpecArgs spec, int pods)
    {
        var pod = Inputs.Copy(spec);
        var initContainers = await RequestsOfAsync(pod.InitContainers).ConfigureAwait(false);
        var containers = await RequestsOfAsync(pod.Containers).ConfigureAwait(false);
        Room? requests = initContainers is null || containers is null
            ? null
            : ContainerRequests.OfPod(initContainers, containers);

        var totals = Totals.OfPods(pods, requests);
        foreach (var volume in await ItemsOfAsync(pod.Volumes).ConfigureAwait(false) ?? [])
        {
            if (volume.Ephemeral is { } ephemeral)
                totals = totals.Plus(Totals.OfPvcs(pods, await BytesOfAsync(ephemeral).ConfigureAwait(false)));
        }

        return totals;
    }

    /// <returns>Null if the requests of a container aren't known yet.</returns>
    private static async Task<List<ContainerRequests>?> RequestsOfAsync(InputList<ContainerArgs> list)
    {
        if (await ItemsOfAsync(list).ConfigureAwait(false) is not { } containers)
            return null;

        var all = new List<ContainerRequests>();
        foreach (var container in containers)
        {
            var resources = container.Resources ?? new ResourceRequirementsArgs();
            var cores = await RequestAsync(resources, "cpu").ConfigureAwait(false);
            var bytes = await RequestAsync(resources, "memory").ConfigureAwait(false);
            if (cores is null || bytes is null)
                return null;
            all.Add(new(Room.From(cores.Value, bytes.Value), IsSidecar: container.RestartPolicy is not null));
        }

        return all;
    }

    /// <summary>The API server uses the limit if there is no request.</summary>
    private static Task<decimal?> RequestAsync(Input<ResourceRequirementsArgs> resources, string name)
    {
        return AmountAsync(resources.Apply(Inputs.Copy).Apply(
            copy => copy.Requests.Apply(requests => requests.GetValueOrDefault(name) is { } request
                ? Output.Create(request)
                : copy.Limits.Apply(limits => limits.GetValueOrDefault(name) ?? "0"))));
    }

    private static async Task<long?> BytesOfAsync(Input<EphemeralVolumeSourceArgs> volume)
    {
        var size = volume.Apply(source => source.VolumeClaimTemplate ?? new PersistentVolumeClaimTemplateArgs())
            .Apply(template => template.Spec ?? new PersistentVolumeClaimSpecArgs())
            .Apply(pvc => pvc.Resources ?? new VolumeResourceRequirementsArgs())
            .Apply(resources => Inputs.Copy(resources).Requests.ToOutput())
            .Apply(requests => requests.GetValueOrDefault("storage") ?? "0");
        return (long?)await AmountAsync(size).ConfigureAwait(false);
    }

    /// <returns>Null if the quantity isn't known yet, or is malformed, which the API server reports.</returns>
    private static async Task<decimal?> AmountAsync(Input<string> quantity) =>
        Quantity.TryParse(await Inputs.KnownAsync(quantity).ConfigureAwait(false), out var known) ? known.Value : null;

    private static Task<ImmutableArray<T>?> ItemsOfAsync<T>(InputList<T> list) =>
        Inputs.KnownValueAsync<ImmutableArray<T>>(list);
}
