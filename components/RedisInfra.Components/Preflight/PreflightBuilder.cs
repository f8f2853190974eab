using System.Text.Json;
using Pulumi;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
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
    public static PreflightArgs Create(
        ComponentScope scope, string subject, ComponentArgs component, RedisServiceArgs? service,
        ComponentResourceOptions? options)
    {
        var args = new PreflightArgs
        {
            Subject = subject,
            Service = scope.Name,
            Pods = $"{Labels.Instance}={scope.Name}",
            PodLabels = component.Pod.Labels,
            IsNamespaceDeclared = IsDeclared(component.Namespace ?? "", options),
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
        args.CreatesNamespace = true;
        args.Rules.Add(MadeClusterWide("namespaces"));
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
        needs.NodePorts.Add(port.Apply(number => SpecJson.Write(new NodePortNeed(argument, number, service))));

    public static Input<JsonElement> Image(string argument, Input<string> name) =>
        name.Apply(image => SpecJson.Write(new ImageNeed(argument, image ?? "")));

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
        var storageClass = Inputs.OrNull(claims.StorageClass?.ToOutput());
        var argument = $"{prefix}Storage.StorageClass";
        needs.Claims.Add(storageClass.Apply(name => SpecJson.Write(new ClaimNeed(argument, name))));
    }

    /// <summary>Adds kinds of pods, whose labels no object of others may have or select.</summary>
    public static void AddSelectors(PreflightArgs needs, params Dictionary<string, string>[] selectors)
    {
        foreach (var selector in selectors)
            needs.Selectors.Add(SpecJson.Write(selector));
    }

    /// <summary>Adds a StatefulSet and the number of its pods.</summary>
    public static void AddSize(PreflightArgs needs, string statefulSet, int pods) =>
        needs.Sizes.Add(statefulSet, pods);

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
        var selector = (pod.DeclaredNodeSelector ?? new()).ToOutput();
        var tolerations = Output.All(pod.Tolerations.Select(Tolerated));
        needs.Places.AddRange(placement.Required.Apply(rules => Output.All(rules.Select(Need))));

        Output<JsonElement> Need((Input<string> Key, bool IsEven) rule) => Output
            .Tuple(rule.Key.ToOutput(), selector, tolerations)
            .Apply(values => SpecJson.Write(new PlacesNeed(pods, count, values.Item1)
            {
                IsEven = rule.IsEven,
                NodeSelector = values.Item2,
                Tolerations = values.Item3,
            }));
    }

    public static Input<JsonElement> Rule(string group, string[] resources, string[] verbs) =>
        SpecJson.Write(new AccessRule(group, [.. resources], [.. verbs], IsClusterWide: false));

    /// <summary>The permissions to create objects by server-side apply.</summary>
    public static Input<JsonElement> Made(string group, params string[] resources) => Rule(group, resources, s_make);

    /// <summary>The permissions to create objects and to wait until they are ready, which needs a watch.</summary>
    public static Input<JsonElement> Awaited(string group, params string[] resources) =>
        Rule(group, resources, [.. s_make, "list", "watch"]);

    /// <summary>The permissions to read objects.</summary>
    public static Input<JsonElement> Seen(params string[] resources) => Rule("", resources, ["list", "watch"]);

    /// <summary>
    /// The permissions to open tunnels to pods. The API server treats their WebSocket as get, and from Kubernetes 1.35
    /// on also as create.
    /// </summary>
    public static Input<JsonElement> Streams(string subresource) =>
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
        needs.Certificates.Add(Output.Tuple(secret.ToOutput(), domain).Apply(values => SpecJson.Write(
            new CertificateNeed("Tls.Secret", values.Item1, [.. hosts.Select(host => $"{host}.{values.Item2}")]))));
    }

    /// <summary>Adds the permissions for static volumes and their claims. Volumes have no namespace.</summary>
    public static void AddVolumes(PreflightArgs needs)
    {
        needs.Rules.Add(MadeClusterWide("persistentvolumes"));
        needs.Rules.Add(Awaited("", "persistentvolumeclaims"));
    }

    private static Input<JsonElement> MadeClusterWide(string resource) =>
        SpecJson.Write(new AccessRule("", [resource], [.. s_make], IsClusterWide: true));

    private static Output<PodToleration> Tolerated(TolerationArgs toleration)
    {
        var value = Inputs.OrNull(toleration.Value?.ToOutput());
        var effect = Inputs.OrNull(toleration.Effect?.ToOutput());
        return Output.Tuple(Inputs.Text(toleration.Key), value, effect)
            .Apply(values => new PodToleration(values.Item1, values.Item2, values.Item3));
    }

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
