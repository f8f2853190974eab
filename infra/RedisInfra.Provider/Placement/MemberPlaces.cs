using k8s.Models;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Placement;

/// <summary>Where the members of a Redis Cluster run, and what their agents know about that.</summary>
/// <param name="Pods">The members' pods that have a node.</param>
/// <param name="Nodes">Null if the user may not read the nodes.</param>
/// <param name="Table">The table that the agents mount; null if there is none.</param>
internal sealed record MemberPlaces(IReadOnlyList<V1Pod> Pods, NodeList? Nodes, ZoneTable? Table)
{
    /// <summary>
    /// Whether a new table would correct the place of a member. Other nodes come and go with an autoscaler, and must
    /// not cause an update.
    /// </summary>
    public bool IsTableOutdated => Table is null || Pods.Any(IsMisplacedByTable);

    /// <summary>The names of the members whose agents don't know their zones.</summary>
    public IEnumerable<string> Unplaced => Pods.Where(pod => KnownToAgent(pod) is null).Select(pod => pod.Name());

    public static async Task<MemberPlaces> ReadAsync(
        IKubeClient client, KubernetesSettings settings, IEnumerable<string> members,
        CancellationToken cancellationToken)
    {
        var names = members.ToHashSet(StringComparer.Ordinal);
        var pods = await client.ListAsync<V1Pod>(DeploymentLabels.CommonSelector(settings), cancellationToken);
        var scheduled = pods.Where(pod => names.Contains(pod.Name()) && !string.IsNullOrEmpty(pod.Spec?.NodeName));
        var secret = await client.GetAsync(SecretOf(settings), cancellationToken);
        var table = secret.SecretText(PodLayout.Zones) is { } text ? new ZoneTable(text) : null;
        return new([.. scheduled], await client.ReadNodesAsync(cancellationToken), table);
    }

    public static KubeObjectRef SecretOf(KubernetesSettings settings) => settings.AddressOf("Secret", PodLayout.Zones);

    /// <summary>Where no zone is known, masters are spread over the nodes.</summary>
    public MasterSpreader CreateSpreader(INodes servers)
    {
        var places = Pods.ToDictionary(
            pod => pod.Name(), pod => Nodes?.PlaceOf(pod) ?? KnownToAgent(pod) ?? new Place(pod.Spec.NodeName, null));
        var unfit = Pods.Where(pod => pod.IsTerminating() || Nodes?.IsAvailable(pod.Spec.NodeName) is false);
        return new MasterSpreader(servers, places, unfit.Select(pod => pod.Name()).ToHashSet());
    }

    /// <summary>
    /// Writes the table for the nodes as they are now. The Secret is deleted with the deployment's leftovers.
    /// </summary>
    /// <exception cref="IOException">Somebody else has a Secret with this name.</exception>
    public async Task<MemberPlaces> WriteTableAsync(
        IKubeClient client, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var address = SecretOf(settings);
        if (await client.GetAsync(address, cancellationToken) is { } found && !DeploymentLabels.IsOf(found, settings))
            throw new IOException($"{address.DisplayName} exists, and doesn't belong to the deployment");

        // A user who may not read the nodes keeps the table that another user has written.
        var table = Table ?? new ZoneTable("");
        if (Nodes is not null)
            table = ZoneTable.Create(Nodes.Places, await FindPinnedAsync(client, Nodes, cancellationToken));
        var labels = DeploymentLabels.Common(settings);
        labels["app.kubernetes.io/component"] = PodLayout.Zones;
        var data = ObjectFacts.SecretData(KeyValuePair.Create(PodLayout.Zones, table.Text));
        await client.WriteAsync(address.With(labels, "data", data), settings, cancellationToken);
        return this with { Table = table };
    }

    private Place? KnownToAgent(V1Pod pod) =>
        (Table ?? new ZoneTable("")).Find(pod.Name(), pod.Spec.NodeName, pod.GetLabel(Place.ZoneLabel));

    /// <summary>An agent prefers the label of its pod, so no table can correct a pod that has one.</summary>
    private bool IsMisplacedByTable(V1Pod pod) =>
        pod.GetLabel(Place.ZoneLabel) is null && Nodes?.PlaceOf(pod) is { } place && place != KnownToAgent(pod);

    /// <summary>The pods whose volumes keep them in one zone; none if the user may not read the volumes.</summary>
    private async Task<List<PlacedPod>> FindPinnedAsync(
        IKubeClient client, NodeList nodes, CancellationToken cancellationToken)
    {
        var zonal = Pods.Where(pod => nodes.PlaceOf(pod)?.Zone is not null && MountedVolumes.PvcNames(pod).Any())
            .ToList();
        if (zonal.Count == 0)
            return [];

        var volumes = await client.ReadVolumesAsync(cancellationToken);
        var pinned = zonal.Where(pod => MountedVolumes.PvcNames(pod).Any(IsZonal));
        return [.. pinned.Select(pod => new PlacedPod(pod.Name(), nodes.PlaceOf(pod)!))];

        bool IsZonal(string pvc) => nodes.ReachOf(volumes.GetValueOrDefault(pvc)) is { IsZonal: true };
    }
}
