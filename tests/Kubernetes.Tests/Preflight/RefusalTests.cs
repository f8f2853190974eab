using System.Globalization;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;

namespace Kubernetes.Tests.Preflight;

/// <summary>
/// What the cluster lacks is said before anything is made: <c>up</c> is refused and the namespace stays as it was.
/// </summary>
public sealed class RefusalTests(LabNamespace place) : IClassFixture<LabNamespace>
{
    [LabFact]
    public async Task Up_ClusterLacksSeveralThings_AllAreSaidAndNothingIsMade()
    {
        var port = await TakePortAsync("web");
        using var stack = new StackFolder(place.Name, $$"""
            spread: required, image: "lab/Redis:7.0", storage: { claims: { size: 1Gi, storageClass: fast-ssd } },
            clusterDomain: other.example, replicasPerShard: 3, service: { type: NodePort, nodePort: {{port}} }
            """.ReplaceLineEndings(" "));
        var before = await ObjectsAsync();

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit != 0, output);
        Assert.Matches("RI4602 RedisCluster \"refused\": .* 4 members .* node-a, node-b, node-c", output);
        Assert.Contains(
            "RI4601 RedisCluster \"refused\": Storage.StorageClass = \"fast-ssd\"", output);
        Assert.Matches($"RI4601 RedisCluster \"refused\": Service.NodePort = {port} .* Service web", output);
        Assert.Contains("RI4601 RedisCluster \"refused\": Image = \"lab/Redis:7.0\"", output);
        Assert.Matches("RI4601 RedisCluster \"refused\": ClusterDomain = \"other.example\" .* cluster.local", output);
        Assert.DoesNotContain("RI4606", output);
        Assert.Equal(before, await ObjectsAsync());
    }

    /// <summary>Each component says its own, and nothing of either is made.</summary>
    [LabFact]
    public async Task Up_ServerAndPoolLackThings_BothAreNamedAndNothingIsMade()
    {
        var port = await TakePortAsync("shop");
        using var stack = new StackFolder(
            Lab.Kubeconfig, Lab.Context, place.Name,
            ("alone", $$"""
                topology: standalone, service: { type: NodePort, nodePort: {{port}} },
                storage: { claims: { size: 1Gi, storageClass: fast-ssd } }
                """.ReplaceLineEndings(" ")),
            ("pool", """
                topology: twemproxy, spread: required, topologyKey: example.com/rack, image: "lab/Redis:7.0",
                proxy: { image: "lab/twemproxy:0.5" }, clusterDomain: other.example,
                pools: { main: { storage: { claims: { size: 1Gi, storageClass: fast-ssd } } } }
                """.ReplaceLineEndings(" ")));
        var before = await ObjectsAsync();

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit != 0, output);
        Assert.Contains(
            "RI4601 RedisStandalone \"alone\": Storage.StorageClass = \"fast-ssd\"", output);
        Assert.Matches(
            $"RI4601 RedisStandalone \"alone\": Service.NodePort = {port} .* shop in namespace {place.Name}", output);
        Assert.Matches("RI4602 TwemproxyPool \"pool\": .* 2 proxies .* example.com/rack.* no value", output);
        Assert.Contains("RI4602 TwemproxyPool \"pool\": Spread = Required spreads 3 shards of pool \"main\"", output);
        Assert.Contains(
            "RI4601 TwemproxyPool \"pool\": Pools[\"main\"].Storage.StorageClass = \"fast-ssd\"", output);
        Assert.Contains("RI4601 TwemproxyPool \"pool\": ClusterDomain = \"other.example\"", output);
        Assert.Contains("RI4601 TwemproxyPool \"pool\": Image = \"lab/Redis:7.0\"", output);
        Assert.Equal(before, await ObjectsAsync());
    }

    [LabFact]
    public async Task Read_NodePortTaken_ItsHolderIsNamedUnlessItIsOurs()
    {
        var port = await TakePortAsync("other");
        var need = new NodePortNeed("Service.NodePort", int.Parse(port, CultureInfo.InvariantCulture), "cache");
        var needs = new PreflightSpec { NodePorts = [need] };
        var settings = new KubernetesSettings(place.Name, Lab.Context, Lab.Kubeconfig, null, true);

        const string subject = "RedisCluster \"cache\"";
        var facts = await PreflightReader.ReadAsync(settings, needs, default);

        var finding = Assert.Single(PreflightRules.Evaluate(subject, place.Name, needs, facts));
        Assert.Matches(
            $"^RI4601 RedisCluster \"cache\": Service.NodePort = {port} .* other in namespace {place.Name}",
            finding.ToString());
        var ours = needs with { NodePorts = [need with { Service = "other" }] };
        Assert.Empty(PreflightRules.Evaluate(subject, place.Name, ours, facts));
    }

    [LabFact]
    public async Task Up_NamespaceMissing_IsRefusedWithTheOfferToCreateIt()
    {
        using var stack = new StackFolder("nowhere-at-all", "shards: 3");

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit != 0, output);
        Assert.Matches(
            "RI4601 RedisCluster \"refused\": Namespace \"nowhere-at-all\" .* createNamespace: true", output);
        Assert.NotEqual(0, (await Lab.TryKubectlAsync("get", "namespace", "nowhere-at-all")).Exit);
    }

    [LabFact]
    public async Task Up_NamespaceToBeMade_IsMadeAndStaysWithWhatIsKept()
    {
        var name = $"{place.Name}-made";
        using var stack = new StackFolder(Lab.Kubeconfig, Lab.Context, name, ("alone", """
            topology: standalone, createNamespace: true, storage: { claims: { size: 1Gi } }, resources: { cpu: 20m }
            """.ReplaceLineEndings(" ")));
        try
        {
            foreach (var verb in new[] { "up", "destroy" })
            {
                var (exit, output) = await stack.RunAsync(verb, "--yes");
                Assert.True(exit == 0, output);
            }

            Assert.Contains("alone-data", await Lab.KubectlAsync("-n", name, "get", "pvc", "-o", "name"));
        }
        finally
        {
            await Lab.TryKubectlAsync("delete", "namespace", name, "--wait=false");
        }
    }

    [LabFact]
    public async Task Preview_NothingIsLacking_NothingIsSaid()
    {
        using var stack = new StackFolder(place.Name, "shards: 3, resources: { cpu: 20m, memory: 128Mi }");
        var before = await ObjectsAsync();

        var (exit, output) = await stack.RunAsync("preview");

        Assert.True(exit == 0, output);
        Assert.DoesNotContain("RI4", output);
        Assert.Equal(before, await ObjectsAsync());
    }

    private async Task<string> TakePortAsync(string service)
    {
        await place.KubectlAsync("create", "service", "nodeport", service, "--tcp=80:80");
        return await place.KubectlAsync("get", "service", service, "-o", "jsonpath={.spec.ports[0].nodePort}");
    }

    private Task<string> ObjectsAsync() => place.KubectlAsync(
        "get", "statefulset,service,configmap,secret,serviceaccount,pvc,pdb,pod", "-o", "name");
}
