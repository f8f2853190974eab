using System.Collections.Immutable;
using k8s;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>Asks the cluster for everything that a preflight needs to know. Changes nothing.</summary>
internal sealed class PreflightReader(IKubeClient client, string @namespace)
{
    public async Task<PreflightFacts> ReadAsync(PreflightSpec needs, CancellationToken cancellationToken)
    {
        var asksClass = needs.Claims.Any(pvc => pvc.StorageClass is not "");
        var phase = AskAsync(true, () => PhaseAsync(cancellationToken));
        var service = AskAsync(needs.Service is not null, () => ServiceAsync(needs.Service!, cancellationToken));
        var domain = AskAsync(needs.ClusterDomain is not null, () => client.ClusterDomainAsync(cancellationToken));
        var nodes = AskAsync(
            needs.Places.Length > 0, () => ListAsync<V1Node, ObservedNode>(NodeModels.ToObserved, cancellationToken));
        var classes = AskAsync(
            asksClass, () => ListAsync<V1StorageClass, StorageClassFact>(StorageClassFact.From, cancellationToken));
        var ports = AskAsync(needs.NodePorts.Length > 0, () => PortsAsync(cancellationToken));
        var certificates = AskAsync(
            needs.Certificates.Length > 0, () => CertificatesAsync(needs.Certificates, cancellationToken));
        var permissions = AskAsync(
            needs.Rules.Length > 0, () => MissingPermissionsAsync(needs.Rules, cancellationToken));
        var version = AskAsync(
            needs.HasAgents, async () => $"{(await client.GetVersionAsync(cancellationToken))["gitVersion"]}");
        var facts = new PreflightFacts
        {
            Context = client.Context.Name,
            Namespace = await phase,
            HasOwnService = (await service).TryGet(out var found) ? IsOurs(found) : null,
            ClusterDomain = await domain,
            Nodes = await nodes,
            StorageClasses = await classes,
            NodePorts = await ports,
            Certificates = await certificates,
            MissingPermissions = await permissions,
            Version = await version,
        };
        return facts with
        {
            VolumeClasses = await AskAsync(
                PreflightRules.HasStorageClasses(needs, facts) is false,
                () => ListAsync<V1PersistentVolume, string>(ClassOf, cancellationToken)),
        };
    }

    private static async Task<Answer<T>> AskAsync<T>(bool isNeeded, Func<Task<T>> ask) where T : class
    {
        if (!isNeeded)
            return Answer<T>.NotAsked;
        try
        {
            return new Answer<T>(await ask(), null);
        }
        catch (KubeException exception)
        {
            return new Answer<T>(null, exception.Message);
        }
    }

    private async Task<string> PhaseAsync(CancellationToken cancellationToken)
    {
        var existing = await client.GetAsync<V1Namespace>(null, @namespace, cancellationToken);
        if (existing is null)
            return "";
        return existing.Status?.Phase ?? "Active";
    }

    /// <summary>The Service; an empty object when there is none.</summary>
    private async Task<V1Service> ServiceAsync(string name, CancellationToken cancellationToken) =>
        await client.GetAsync<V1Service>(@namespace, name, cancellationToken) ?? new();

    private static bool IsOurs(V1Service service) => service.GetLabel("app.kubernetes.io/managed-by") == "redisinfra";

    private async Task<IReadOnlyList<TFact>> ListAsync<TModel, TFact>(
        Func<TModel, TFact> read, CancellationToken cancellationToken)
        where TModel : class, IKubernetesObject<V1ObjectMeta>
    {
        var models = await client.ListAsync<TModel>("", null, cancellationToken);
        return [.. models.Select(read)];
    }

    private async Task<IReadOnlyList<NodePortFact>> PortsAsync(CancellationToken cancellationToken)
    {
        var services = await client.ListAsync<V1Service>("", null, cancellationToken);
        return [.. services.SelectMany(NodePortsOf)];
    }

    private async Task<IReadOnlyList<CertificateFact>> CertificatesAsync(
        IEnumerable<CertificateNeed> needs, CancellationToken cancellationToken)
    {
        return await Task.WhenAll(needs.Select(need => ReadCertificateAsync(need.Secret)));

        async Task<CertificateFact> ReadCertificateAsync(string name) =>
            CertificateFact.Read(name, await client.GetAsync<V1Secret>(@namespace, name, cancellationToken));
    }

    private async Task<IReadOnlyList<MissingPermission>> MissingPermissionsAsync(
        ImmutableArray<AccessRule> rules, CancellationToken cancellationToken)
    {
        List<Task<MissingPermission?>> checks = [];
        foreach (var rule in rules)
        {
            foreach (var resource in rule.Resources)
                checks.AddRange(rule.Verbs.Select(verb => CheckAsync(rule, resource, verb, cancellationToken)));
        }

        var results = await Task.WhenAll(checks);
        return [.. results.OfType<MissingPermission>()];
    }

    /// <returns>Null if the user has the permission.</returns>
    private async Task<MissingPermission?> CheckAsync(
        AccessRule rule, string resource, string verb, CancellationToken cancellationToken)
    {
        var parts = resource.Split('/', 2);
        var subresource = parts.Length == 2 ? parts[1] : null;
        var scope = rule.IsClusterWide ? "" : @namespace;
        var question = new AccessQuestion(verb, parts[0], rule.Group, scope, subresource);
        var answer = await client.CanIAsync(question, cancellationToken);
        if (answer.IsAllowed)
            return null;
        return new(verb, rule.Group == "" ? resource : $"{resource}.{rule.Group}", rule.IsClusterWide);
    }

    private static string ClassOf(V1PersistentVolume volume) => volume.Spec?.StorageClassName ?? "";

    private static IEnumerable<NodePortFact> NodePortsOf(V1Service service) => (service.Spec?.Ports ?? [])
        .Select(port => port.NodePort ?? 0)
        .Append(service.Spec?.HealthCheckNodePort ?? 0)
        .Where(port => port > 0)
        .Select(port => new NodePortFact(port, service.Namespace(), service.Name()));
}
