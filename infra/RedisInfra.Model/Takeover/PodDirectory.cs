using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Takeover;

/// <summary>The pods and Services of a namespace. It finds the pod behind an address that a server names.</summary>
/// <param name="Namespace">The namespace.</param>
/// <param name="Pods">Its pods.</param>
/// <param name="Services">Its Services.</param>
public sealed record PodDirectory(string Namespace, IReadOnlyList<JsonObject> Pods, IReadOnlyList<JsonObject> Services)
{
    /// <summary>For servers outside of Kubernetes.</summary>
    public static PodDirectory Empty { get; } = new("", [], []);

    private IEnumerable<JsonObject> Living =>
        Pods.Where(pod => (string?)pod["status"]?["phase"] is not ("Succeeded" or "Failed"));

    /// <summary>The Service with this name; null if there is none.</summary>
    public JsonObject? Service(string name) => Services.FirstOrDefault(service => NameOf(service) == name);

    /// <summary>The pod of a place; null if there is none.</summary>
    public JsonObject? Pod(ServerLocation place) => Living.FirstOrDefault(pod => place.IsPod && NameOf(pod) == place.Host);

    /// <summary>The pods that a Service selects, also those that aren't ready.</summary>
    public IEnumerable<JsonObject> PodsOf(JsonObject? service) => Living.Where(pod =>
        service?["spec"]?["selector"] is JsonObject { Count: > 0 } selector
        && selector.All(label => JsonNode.DeepEquals(label.Value, pod["metadata"]?["labels"]?[label.Key])));

    /// <summary>The servers and Sentinels behind a Service; with a port, only those behind it.</summary>
    public IEnumerable<ServerLocation> Behind(JsonObject? service, int? port = null) =>
        from one in ServicePort.Read(service)
        where (port ?? one.Number) == one.Number
        from pod in PodsOf(service)
        let number = PortOf(pod, one.Target)
        where number > 0
        select new ServerLocation(NameOf(pod), number, IsPod: true);

    /// <summary>The pods at an IP or a DNS name; none if it is outside of this namespace.</summary>
    public IEnumerable<ServerLocation> Locate(ServerLocation address)
    {
        var (host, labels) = (address.Host, address.Host.TrimEnd('.').Split('.'));
        return Living.Where(pod => (string?)pod["status"]?["podIP"] == host
                || Items(pod["status"]?["podIPs"]).Any(ip => (string?)ip?["ip"] == host)
                || (labels is [var first, var second, .. var rest] && IsHere(rest)
                    && (first, second) == ((string?)pod["spec"]?["hostname"], (string?)pod["spec"]?["subdomain"])))
            .Select(pod => new ServerLocation(NameOf(pod), address.Port, IsPod: true))
            .Concat(Services.Where(service => (NameOf(service) == labels[0] && IsHere(labels[1..]))
                    || Items(service["spec"]?["clusterIPs"]).Any(ip => (string?)ip == host))
                .SelectMany(service => Behind(service, address.Port)));
    }

    /// <summary>Whether a place is in a pod that Kubernetes doesn't restart when its port is closed.</summary>
    public bool MayClose(ServerLocation place) => Pod(place) is { } pod
        && Items(pod["spec"]?["containers"]).All(container => container?["livenessProbe"]?["tcpSocket"] is null);

    /// <summary>The uid of the workload that has the pod of a place; null if there is none.</summary>
    public string? OwnerOf(ServerLocation place) => (string?)Owner(Pod(place))?["uid"];

    /// <summary>The deployment of RedisInfra that has the pod of a place; null for others.</summary>
    public string? DeploymentOf(ServerLocation place) =>
        Pod(place) is { } pod && App(pod, "managed-by") == "redisinfra" ? App(pod, "instance") : null;

    /// <summary>The workloads of these places, as kubectl names them.</summary>
    public IEnumerable<string> Workloads(IEnumerable<ServerLocation> places) => (
        from pod in places.Select(Pod).OfType<JsonObject>()
        let name = (string?)Owner(pod)?["name"]
        select (string?)Owner(pod)?["kind"] switch
        {
            null => $"pod/{NameOf(pod)}",
            "ReplicaSet" when Label(pod, "pod-template-hash") is { } hash => $"deployment/{name[..^(hash.Length + 1)]}",
            var kind => $"{kind.ToLowerInvariant()}/{name}",
        }).Distinct().Order(StringComparer.Ordinal);

    /// <summary>Whether the workloads of these places have pods that are at none of the places.</summary>
    public bool WorkloadsHaveOtherPods(IEnumerable<ServerLocation> places)
    {
        var pods = places.Select(Pod).OfType<JsonObject>().ToList();
        var owners = pods.Select(OwnerName).OfType<string>().ToList();
        return Living.Except(pods).Any(pod => OwnerName(pod) is { } owner && owners.Contains(owner));

        static string? OwnerName(JsonObject pod) => (string?)Owner(pod)?["name"];
    }

    /// <summary>
    /// The StatefulSets of others that only run servers and Sentinels of an installation. The pods of other workloads
    /// come back with new names, which no client knows.
    /// </summary>
    public IEnumerable<string> StatefulSetsOf(Installation source)
    {
        var places = source.Servers.Select(one => one.Location).Concat(source.Unreachable.Select(one => one.Location)).ToHashSet();
        var sentinels = source.Servers.Where(one => one.Watches is not null).Select(one => one.Location);
        return from pod in Living
               where (string?)Owner(pod)?["kind"] == "StatefulSet"
               group pod by (string)Owner(pod)!["name"]! into set
               where set.All(pod => App(pod, "managed-by") != "redisinfra" && RunsOnlyThem(pod))
               select set.Key;

        // A pod with only a Sentinel may watch other masters, too.
        bool RunsOnlyThem(JsonObject pod) =>
            places.Except(sentinels).Any(place => place.IsPod && place.Host == NameOf(pod))
            && PortsOf(pod).All(port =>
                port.Kind == PortKind.Other || places.Contains(new(NameOf(pod), port.Number, IsPod: true)));
    }

    /// <summary>The Services for clients that lead to an installation, or to the port of its twemproxy pool.</summary>
    public IEnumerable<string> ServicesOf(Installation source) =>
        from service in Services
        where (string?)service["spec"]?["clusterIP"] != "None" && Behind(service).Any(place => source.Ring is { } ring
            ? place.Port == ring.ListenPort() && IsProxy(Pod(place)!)
            : source.Servers.Any(server => server.Location == place
                || (DeploymentOf(server.Location) is { } own && own == DeploymentOf(place))))
        select NameOf(service);

    /// <summary>The Secrets that the pods of these places have in variables or volumes.</summary>
    public IEnumerable<string> SecretsOf(IEnumerable<ServerLocation> places) => places.Select(Pod).SelectMany(pod =>
        Items(pod?["spec"]?["containers"]).SelectMany(container => Items(container?["env"]))
            .Select(variable => (string?)variable?["valueFrom"]?["secretKeyRef"]?["name"])
            .Concat(Items(pod?["spec"]?["volumes"]).Select(volume => (string?)volume?["secret"]?["secretName"])))
        .OfType<string>().Distinct();

    /// <summary>Whether the name or the image of a pod says that it is a proxy.</summary>
    public static bool IsProxy(JsonObject pod) => $"{NameOf(pod)} {pod["spec"]?["containers"]?[0]?["image"]}"
        is var words && (words.Contains("proxy") || words.Contains("nutcracker"));

    /// <summary>
    /// The servers and Sentinels of a deployment of RedisInfra. Those behind twemproxy have a pool and a shard, and a
    /// shard with replicas is an instance of its own.
    /// </summary>
    public IEnumerable<(string Pool, string Shard, ServerLocation Place)> OfDeployment(string name)
    {
        var own = Living.Where(pod => App(pod, "managed-by") == "redisinfra").ToList();
        var isPool = Services.Concat(own).Any(one => (App(one, "name"), App(one, "instance")) == ("twemproxy", name));
        return from pod in own
               let part = App(pod, "component")
               let instance = App(pod, "instance") ?? ""
               let pool = instance == name ? Label(pod, "redisinfra.io/pool") ?? ""
                   : isPool && instance.StartsWith($"{name}-", StringComparison.Ordinal)
                       && instance[(name.Length + 1)..].Split('-') is [var word, var index] && index.All(char.IsDigit)
                   ? word : null
               where pool is not null && part is "node" or "sentinel"
               select (pool, pool == "" ? "" : instance == name ? NameOf(pod) : instance, new ServerLocation(
                   NameOf(pod), part == "node" ? PodLayout.ServerPort : PodLayout.SentinelPort, IsPod: true));
    }

    private static string NameOf(JsonObject item) => (string?)item["metadata"]?["name"] ?? "";

    private static string? Label(JsonObject item, string key) => (string?)item["metadata"]?["labels"]?[key];

    private static string? App(JsonObject item, string key) => Label(item, $"app.kubernetes.io/{key}");

    private static JsonArray Items(JsonNode? list) => list as JsonArray ?? [];

    private static JsonNode? Owner(JsonObject? pod) => Items(pod?["metadata"]?["ownerReferences"]).FirstOrDefault();

    private static int PortOf(JsonObject pod, string target) =>
        int.TryParse(target, CultureInfo.InvariantCulture, out var number) ? number
            : PortsOf(pod).FirstOrDefault(port => port.Name == target)?.Number ?? 0;

    private static IEnumerable<ServicePort> PortsOf(JsonObject pod) =>
        from port in Items(pod["spec"]?["containers"]).SelectMany(container => Items(container?["ports"]))
        select new ServicePort((string?)port["name"] ?? "", (int)port["containerPort"]!, "");

    /// <summary>Whether the labels after the name of a Service mean this namespace.</summary>
    private bool IsHere(string[] labels) => labels is [] || (labels is [_] or [_, "svc", ..] && labels[0] == Namespace);
}
