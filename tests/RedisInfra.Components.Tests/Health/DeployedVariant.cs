using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Network;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components.Tests.Health;

/// <summary>What a component has registered with the mocks, deployed to a fake cluster.</summary>
internal sealed class DeployedVariant
{
    private readonly Dictionary<string, AppliedObject> _applied = [];

    public DeployedVariant(ClusterRun run)
    {
        var preflight = FakeKubernetes.ToJson(run.Mocks.Requests
            .Single(request => request.Type!.EndsWith(":Preflight") && request.Inputs.ContainsKey("declaration"))
            .Inputs);
        Declared = SpecJson.Read<Declaration>(preflight[Declaration.InputName]);
        Api = new TamperedNamespace(new FakeKubernetes(), (string)preflight["kubernetes"]!["namespace"]!);
        foreach (var request in run.Mocks.Requests)
            Deploy(request.Type!, FakeKubernetes.ToJson(request.Inputs));
        foreach (var workload in Api.All.Where(value => Tampers.IsWorkload(value.Kind())))
        {
            CreateMountedSecrets(workload);
            Api.RunPodsOf(workload);
        }

        Api.RenewEndpoints();

        var objects = Declared.Objects.Select(
            declared => declared with { Applied = _applied.GetValueOrDefault($"{declared}") });
        DeclaredWithState = Declared with { Objects = [.. objects] };
    }

    public TamperedNamespace Api { get; }

    /// <summary>The declaration as the provider has it.</summary>
    public Declaration Declared { get; }

    /// <summary>The declaration as status has it.</summary>
    public Declaration DeclaredWithState { get; }

    /// <summary>The resources of the Kubernetes provider: "Service cache".</summary>
    public IReadOnlyCollection<string> Registered => _applied.Keys;

    private void Deploy(string type, JsonObject inputs)
    {
        if (type.StartsWith("kubernetes:", StringComparison.Ordinal))
        {
            ApplyManifest(inputs);
        }
        else if (type == "redisinfra:index:PodFiles" && inputs["version"] is null)
        {
            CreateSecret((string)inputs["spec"]!["name"]!);
        }
        else if (type == "redisinfra:index:MonitoringObjects")
        {
            foreach (var manifest in FakeKubernetes.Items(inputs["spec"]!["objects"]))
            {
                Api.Cluster.CustomKinds.Add($"{manifest["apiVersion"]}/{manifest["kind"]}");
                Api.Create(manifest.AsObject());
            }
        }
        else if (type == "redisinfra:index:StableIps")
        {
            foreach (var pod in FakeKubernetes.Items(inputs["spec"]!["pods"]))
                CreateStableIp((string)pod!);
        }
    }

    private void ApplyManifest(JsonObject manifest)
    {
        var stored = Api.Create(manifest);
        _applied[$"{stored.Kind()} {stored.Name()}"] = new AppliedObject(manifest, stored);
    }

    private void CreateStableIp(string pod)
    {
        var selector = StableIpsSpec.SelectorOf(pod);
        var ports = new[] { new { name = "tcp-6379", port = 6379 } };
        Api.Create(Kinds.Service, StableIpsSpec.ServiceOf(pod), new { spec = new { selector, ports } });
    }

    private void CreateMountedSecrets(JsonObject workload)
    {
        foreach (var volume in FakeKubernetes.Items(workload["spec"]!["template"]!["spec"]!["volumes"]))
        {
            if (volume["secret"] is { } secret && (bool?)secret["optional"] != true)
                CreateSecret((string)secret["secretName"]!);
            foreach (var source in FakeKubernetes.Items(volume["projected"]?["sources"]))
            {
                if (source["secret"] is { } projected && (bool?)projected["optional"] != true)
                    CreateSecret((string)projected["name"]!);
            }
        }
    }

    private void CreateSecret(string name)
    {
        if (Api.Find(Kinds.Secret, name) is null)
            Api.Create(Kinds.Secret, name, new { data = new { file = "" } });
    }
}
