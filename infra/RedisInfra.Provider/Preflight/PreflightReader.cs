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
        var phase = PhaseAsync(cancellationToken);
        var domain = needs.ClusterDomain is null ? null : client.ClusterDomainAsync(cancellationToken);
        var nodes = needs.Places is []
            ? null : ListAsync<V1Node, ObservedNode>(NodeModels.ToObserved, cancellationToken);
        var classes = asksClass
            ? ListAsync<V1StorageClass, StorageClassFact>(StorageClassFact.From, cancellationToken) : null;
        var ports = needs.NodePorts is [] ? null : PortsAsync(cancellationToken);
        var certificates = CertificatesAsync(needs.Certificates, cancellationToken);
        var permissions = MissingPermissionsAsync(needs.Rules, cancellationToken);
        var version = needs.HasAgents ? client.GetVersionAsync(cancellationToken) : null;
        List<(string What, string Why)> gaps = [];
        var facts = new PreflightFacts
        {
            Context = client.Context.Name,
            Namespace = await AnswerAsync(phase, "the namespace"),
            MissingPermissions = await AnswerAsync(permissions, "the RBAC permissions"),
            ClusterDomain = await AnswerAsync(domain, gap: null),
            Nodes = await AnswerAsync(nodes, "the number of nodes"),
            StorageClasses = await AnswerAsync(classes, "storage classes"),
            NodePorts = await AnswerAsync(ports, "node ports"),
            Certificates = await AnswerAsync(certificates, "certificates"),
            Version = (await AnswerAsync(version, "the version of Kubernetes"))?["gitVersion"]?.ToString(),
            Gaps = gaps,
        };
        if (!PreflightRules.LacksStorageClass(needs, facts))
            return facts;
        var volumes = ListAsync<V1PersistentVolume, string>(ClassOf, cancellationToken);
        return facts with { VolumeClasses = await AnswerAsync(volumes, gap: null) };

        async Task<T?> AnswerAsync<T>(Task<T>? request, string? gap) where T : class
        {
            try
            {
                return request is null ? null : await request;
            }
            catch (KubeException exception)
            {
                if (gap is not null)
                    gaps.Add((gap, exception.Message));
                return null;
            }
        }
    }

    private async Task<string> PhaseAsync(CancellationToken cancellationToken)
    {
        var existing = await client.GetAsync<V1Namespace>(null, @namespace, cancellationToken);
        if (existing is null)
            return "";
        return existing.Status?.Phase ?? "Active";
    }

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
        if (await client.CanIAsync(question, cancellationToken))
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
