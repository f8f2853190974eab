using System.Collections.Immutable;
using Pulumi;
using TolerationArgs = Pulumi.Kubernetes.Types.Inputs.Core.V1.TolerationArgs;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of preflights for all components.</summary>
internal static class PreflightBuilder
{
    private static readonly string[] s_make = ["get", "create", "patch"];

    /// <summary>The requirements of all components. Each component then adds its own.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="subject">The name of the component in messages.</param>
    /// <param name="component">The component's arguments.</param>
    /// <param name="service">The Service for clients, which has the component's name; null if there are
    /// several.</param>
    /// <param name="options">The component's options.</param>
    public static PreflightArgs Of(
        ComponentScope scope, string subject, ComponentArgs component, RedisServiceArgs? service,
        ComponentResourceOptions? options)
    {
        var args = new PreflightArgs
        {
            Subject = subject,
            Kubernetes = scope.Kubernetes,
            Service = scope.Name,
            Pods = $"{Labels.Instance}={scope.Name}",
            PodLabels = component.Pod.Labels,
            NamespaceDeclared = IsDeclared(component.Namespace ?? "", options),
            Immutable = { ["Name"] = scope.Name, ["Namespace"] = scope.Namespace },
        };
        if (service is not null)
            AddNodePort(args, "Service", service, scope.Name);
        args.Rules.Add(Made("", "configmaps", "secrets", "serviceaccounts"));
        args.Rules.Add(Awaited("", "services"));
        // Needed to wait until workloads and Services are ready.
        args.Rules.Add(Seen("pods", "endpoints"));
        // Needed to delete Secrets that nothing names any more, and pods that can't start.
        args.Rules.Add(Rule("", ["configmaps", "secrets", "pods"], ["list", "delete"]));
        args.Rules.Add(Rule("batch", ["jobs", "cronjobs"], ["list"]));
        args.Rules.Add(Rule("", ["pods/eviction"], ["create"]));
        // Needed to find out before a restart whether the new pods are accepted, and whether their servers start.
        args.Rules.Add(Made("", "pods"));
        args.Rules.Add(Rule("", ["resourcequotas"], ["list"]));
        args.Rules.Add(Rule("apps", ["controllerrevisions", "replicasets"], ["list"]));
        // Needed to call the agents.
        args.Rules.Add(Streams("portforward"));
        args.Images.Add(Image("Agent.Image", component.Agent.Image));
        if (component.NetworkPolicy)
            args.Rules.Add(Made("networking.k8s.io", "networkpolicies"));
        if (!component.CreateNamespace)
            return args;
        args.CreateNamespace = true;
        var namespaces = Rule("", ["namespaces"], ["get", "create", "patch"]);
        namespaces.ClusterWide = true;
        args.Rules.Add(namespaces);
        return args;
    }

    /// <summary>Adds the node port of a Service, if one is declared.</summary>
    /// <param name="needs">The preflight's arguments.</param>
    /// <param name="argument">The component's argument with the Service, for messages.</param>
    /// <param name="service">The Service.</param>
    /// <param name="name">The name of the Service.</param>
    public static void AddNodePort(PreflightArgs needs, string argument, RedisServiceArgs service, string name)
    {
        if (service.NodePort is { } port)
            AddNodePort(needs, $"{argument}.NodePort", port, name);
    }

    /// <summary>Adds a node port.</summary>
    /// <param name="needs">The preflight's arguments.</param>
    /// <param name="argument">The component's argument with the port, for messages.</param>
    /// <param name="port">The port.</param>
    /// <param name="service">The name of the Service.</param>
    public static void AddNodePort(PreflightArgs needs, string argument, Input<int> port, string service) =>
        needs.NodePorts.Add(new PreflightNodePortArgs { Argument = argument, Port = port, Service = service });

    public static PreflightImageArgs Image(string argument, Input<string> name) =>
        new() { Argument = argument, Name = name };

    /// <summary>Adds the storage, which can't change later, and the storage class of claims.</summary>
    /// <param name="needs">The preflight's arguments.</param>
    /// <param name="prefix">The text before the argument's name.</param>
    /// <param name="storage">The storage.</param>
    public static void AddStorage(PreflightArgs needs, string prefix, RedisStorage storage)
    {
        needs.Immutable.Add($"{prefix}Storage", Words(storage));
        if (storage is not RedisStorage.Claims claims)
            return;
        // Needed to find out before a restart whether a PVC is being deleted.
        needs.Rules.Add(Rule("", ["persistentvolumeclaims"], ["get"]));
        var claim = new PreflightClaimArgs { Argument = $"{prefix}Storage.StorageClass" };
        if (claims.StorageClass is not null)
            claim.StorageClass = claims.StorageClass;
        needs.Claims.Add(claim);
    }

    /// <summary>Adds kinds of pods, whose labels no object of others may have or select.</summary>
    public static void AddSelectors(PreflightArgs needs, params Dictionary<string, string>[] selectors)
    {
        foreach (var selector in selectors)
            needs.Selectors.Add(Labels.Format(selector));
    }

    /// <summary>Adds a StatefulSet and the number of its pods.</summary>
    public static void AddSize(PreflightArgs needs, string statefulSet, int pods) =>
        needs.Sizes.Add(statefulSet, $"{pods}");

    /// <summary>Adds the number of nodes or zones that pods require to start.</summary>
    /// <param name="needs">The preflight's arguments.</param>
    /// <param name="pods">The name of the pods in messages.</param>
    /// <param name="count">The number of pods.</param>
    /// <param name="placement">The rules that spread them.</param>
    public static void AddPlaces(PreflightArgs needs, string pods, int count, Placement placement)
    {
        var pod = placement.Pod;
        if (placement.Spread == RedisSpread.Preferred && pod.TopologySpread.Count == 0)
            return;
        needs.Places.AddRange(placement.Required.Apply(all => Array.ConvertAll(all, one => new PreflightPlacesArgs
        {
            Pods = pods,
            Count = count,
            TopologyKey = one.Key,
            Even = one.IsEven ? (Input<bool>)true : null,
            NodeSelector = pod.DeclaredNodeSelector,
            Tolerations = pod.Tolerations.Count == 0 ? null
                : (InputList<PreflightTolerationArgs>)pod.Tolerations.Select(Tolerated).ToArray(),
        })));
    }

    public static PreflightRuleArgs Rule(string group, string[] resources, string[] verbs)
    {
        var rule = new PreflightRuleArgs { Resources = resources, Verbs = verbs };
        if (group.Length > 0)
            rule.Group = group;
        return rule;
    }

    /// <summary>The permissions to create objects by server-side apply.</summary>
    public static PreflightRuleArgs Made(string group, params string[] resources) => Rule(group, resources, s_make);

    /// <summary>The permissions to create objects and to wait until they are ready, which needs a watch.</summary>
    public static PreflightRuleArgs Awaited(string group, params string[] resources) =>
        Rule(group, resources, [.. s_make, "list", "watch"]);

    /// <summary>The permissions to read objects.</summary>
    public static PreflightRuleArgs Seen(params string[] resources) => Rule("", resources, ["list", "watch"]);

    /// <summary>
    /// The permissions to open tunnels to pods. The API server treats their WebSocket as get, and from Kubernetes 1.35
    /// on also as create.
    /// </summary>
    public static PreflightRuleArgs Streams(string subresource) =>
        Rule("", [$"pods/{subresource}"], ["get", "create"]);

    /// <summary>Adds the Secret with the certificate, if one is declared.</summary>
    /// <param name="needs">The preflight's arguments.</param>
    /// <param name="scope">The component's scope.</param>
    /// <param name="tls">The declared settings; null without TLS.</param>
    /// <param name="clusterDomain">The DNS domain of the Kubernetes cluster.</param>
    /// <param name="hosts">Names of a Service and of pods, without namespace and domain.</param>
    public static void AddCertificate(
        PreflightArgs needs, ComponentScope scope, RedisTlsArgs? tls, Input<string> clusterDomain,
        params IEnumerable<string> hosts)
    {
        if (tls?.Issuer is not null)
            needs.Rules.Add(Made("cert-manager.io", "certificates"));
        if (tls?.Secret is not { } secret)
            return;
        var domain = Output.Tuple(scope.Namespace, clusterDomain.ToOutput())
            .Apply(parts => $"{parts.Item1}.svc.{parts.Item2}");
        needs.Certificates.Add(new PreflightCertificateArgs
        {
            Argument = "Tls.Secret",
            Secret = secret,
            Hosts = domain.Apply(name => hosts.Select(host => $"{host}.{name}").ToImmutableArray()),
        });
    }

    /// <summary>Adds the permissions for static volumes and their claims. Volumes have no namespace.</summary>
    public static void AddVolumes(PreflightArgs needs)
    {
        var volumes = Made("", "persistentvolumes");
        volumes.ClusterWide = true;
        needs.Rules.Add(volumes);
        needs.Rules.Add(Awaited("", "persistentvolumeclaims"));
    }

    private static PreflightTolerationArgs Tolerated(TolerationArgs toleration) =>
        new() { Key = toleration.Key ?? "", Value = toleration.Value, Effect = toleration.Effect };

    private static Input<string> Words(RedisStorage storage) => storage switch
    {
        RedisStorage.Claims => "claims",
        RedisStorage.Nfs { ExportPerMember: false } nfs => NfsExport.Place(nfs).Apply(place => $"NFS {place}"),
        RedisStorage.Nfs nfs => NfsExport.Place(nfs).Apply(place => $"NFS {place}, an export each"),
        _ => "ephemeral",
    };

    /// <summary>
    /// Whether this program creates the namespace: its name is the output of a resource, or the component depends on a
    /// Namespace. Previews then know the name before the namespace exists.
    /// </summary>
    private static Output<bool> IsDeclared(Input<string> name, ComponentResourceOptions? options)
    {
        var waitedFor = options is null
            ? Output.Create(false)
            // Of a resource in a program in another language, only the URN is known.
            : options.DependsOn.Apply(resources => Output.All(resources.Select(resource => resource.Urn)))
                .Apply(urns => urns.Any(urn => urn.Contains("kubernetes:core/v1:Namespace::")));
        return Output.Tuple(waitedFor, Output.Create(Inputs.HasSourceAsync(name)))
            .Apply(found => found.Item1 || found.Item2);
    }
}
