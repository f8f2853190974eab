using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Cli.Tests.Deployed;

public sealed class DeployedComponentTests
{
    private const string Topology = "redisinfra:index:Topology";
    private const string Secret = "kubernetes:core/v1:Secret";
    private const string Stored = """{ "metadata": { "name": "files", "uid": "u" }, "data": { "a": "Yg==" } }""";

    private readonly StateDocument _state = new();
    private readonly JsonObject _preflight;

    public DeployedComponentTests() =>
        _preflight = _state.AddServer("cache", kubeconfig: null, new DeclaredObject(Kinds.Secret, "files"));

    private DeployedComponent Deployment => Assert.Single(_state.Deployments);

    private AppliedObject? Applied => Assert.Single(Deployment.Declaration!.Objects).Applied;

    [Fact]
    public void Location_OnlyAnotherResourceHasTheCa_HasTheCaAndTheIdentity()
    {
        _state.Add(
            "redisinfra:index:Credentials", "access", "cache",
            """{ "kubernetes": { "namespace": "default", "caSecret": "ca" } }""");

        Assert.Equal(
            new PodLocation("default", null, null) { CaSecret = "ca", Identity = "the-identity" }, Deployment.Location);
        Assert.True(new StackRecords(_state.Deployments).UsesCurrentContext);
    }

    [Fact]
    public void Declaration_ObjectOfANestedComponent_HasTheFieldsThatCanBeCompared()
    {
        _state.Add("redisinfra:index:RedisSentinel", "shard", "cache");
        _state.Add(
            Secret, "any", "shard",
            """{ "apiVersion": "v1", "kind": "Secret", "__defaults": [], "status": {}, "stringData": { "a": "b" } }""",
            Stored);

        Assert.Equal("stringData", Assert.Single(Applied!.Inputs).Key);
        Assert.Equal("shard", Assert.Single(Deployment.UnfinishedParts));
    }

    [Fact]
    public void Declaration_OutputsOnlyHaveStringData_DoesntCompareIt()
    {
        _state.Add(
            Secret, "any", "cache", """{ "stringData": { "a": "b" } }""",
            """{ "metadata": { "name": "files", "uid": "u" }, "stringData": { "a": "b" } }""");

        Assert.Empty(Applied!.Inputs);
    }

    [Theory]
    [InlineData(Secret, "cache", "{}")]
    [InlineData(Secret, "cache", """{ "metadata": { "name": "files" } }""")]
    [InlineData(Secret, "another", Stored)]
    [InlineData("kubernetes:core/v1:ConfigMap", "cache", Stored)]
    public void Declaration_NoCompleteOutputsOfThatObject_HasNothingApplied(string type, string parent, string outputs)
    {
        _state.Add(type, "any", parent, outputs: outputs);

        Assert.Null(Applied);
    }

    [Fact]
    public void Declaration_OperationOnTheObjectIsPending_HasNothingApplied()
    {
        _state.Add(Secret, "any", "cache", outputs: Stored);
        var before = _state.Json.DeepClone();
        _state.Json["deployment"]!["pending_operations"] =
            JsonNode.Parse("""[{ "resource": { "urn": "urn::any" } }]""");

        Assert.Null(Applied);
        Assert.False(StateResource.AreSameIn(before, _state.Json));
    }

    [Fact]
    public void AreSameIn_AnotherRunHasFinished_IsOnlyFalseIfItHasChangedAResource()
    {
        var before = _state.Json.DeepClone();

        _state.Json["deployment"]!["manifest"] = "later";
        Assert.True(StateResource.AreSameIn(before, _state.Json));

        _state.Add(Secret, "any", "cache");
        Assert.False(StateResource.AreSameIn(before, _state.Json));
    }

    [Theory]
    [InlineData("plaintext", "/kube")]
    [InlineData("ciphertext", null)]
    public void Location_SecretKubeconfig_IsRevealedOrKnownToBeEncrypted(string form, string? kubeconfig)
    {
        _preflight["inputs"]!["kubernetes"]!["kubeconfig"] =
            new JsonObject { [StateDocument.SecretMarker] = "secret", [form] = "\"/kube\"" };

        var isEncrypted = StateResource.AllIn(_state.Json).Any(resource => resource.HasEncryptedLocation);

        Assert.Equal(kubeconfig, Deployment.Location!.Kubeconfig);
        Assert.Equal(kubeconfig is null, isEncrypted);
    }

    [Fact]
    public void ReadLogins_Pool_HasItsRingWithCompleteHosts()
    {
        _state.Add(Topology, "topology", "cache", """
            {
              "kind": "twemproxy", "domain": "data.svc", "password": "sesame", "username": "admin",
              "kubernetes": { "namespace": "data" },
              "spec": {
                "name": "shop/main", "hash": "fnv1a_64", "distribution": "ketama", "hashTag": "{}",
                "onChange": "move", "proxies": "x=y",
                "shards": [{ "name": "shop-main-0", "host": "shop-main-0.n", "port": 6379, "weight": 2 }]
              }
            }
            """);

        var login = Assert.Single(Deployment.ReadLogins());

        var ring = Assert.IsType<PoolSpec>(login.Spec).Ring;
        Assert.Equal(new RingServer("shop-main-0", "shop-main-0.n.data.svc.", 6379, 2), Assert.Single(ring.Servers));
        Assert.Equal((RingHash.Fnv1aBits64, "{}"), (ring.Hash, ring.HashTag));
        Assert.Equal(("admin", "sesame"), (login.Access.User, login.Access.Password));
        Assert.DoesNotContain("sesame", login.ToString());
    }

    [Theory]
    [InlineData("cache-0", false)]
    [InlineData("cache-0 cache-1", true)]
    public void HasUnfinishedResize_ServersOfTheDrain_MustMatchItsTopology(string pods, bool isUnfinished)
    {
        _state.Add("redisinfra:index:Drain", "cache-other-drain", "cache", InputsWith("other-0"));
        _state.Add("redisinfra:index:Drain", "cache-drain", "cache", InputsWith(pods));
        _state.Add(Topology, "cache-topology", "cache", InputsWith("cache-0"));

        Assert.Equal(isUnfinished, Deployment.HasUnfinishedResize);

        static string InputsWith(string names)
        {
            var members = names.Split(' ').Select(pod => $$"""{ "name": "{{pod}}", "endpoint": "{{pod}}.n:6379" }""");
            return $$"""
                {
                  "kind": "sentinel", "domain": "data.svc",
                  "spec": {
                    "masterName": "cache", "quorum": 2, "sentinels": [], "members": [{{string.Join(',', members)}}]
                  }
                }
                """;
        }
    }

    [Fact]
    public void ReadLogins_SetWithTls_HasItsMembersAndItsCa()
    {
        _state.Add(Topology, "topology", "cache", """
            {
              "kind": "sentinel", "domain": "data.svc", "kubernetes": { "namespace": "data", "caSecret": "ca" },
              "spec": {
                "masterName": "cache", "quorum": 2, "sentinels": [],
                "members": [{ "name": "cache-0", "endpoint": "cache-0.n:6379" }]
              }
            }
            """);

        var login = Assert.Single(Deployment.ReadLogins());

        var set = Assert.IsType<DeclaredSet>(login.Spec);
        Assert.Equal("cache-0.n.data.svc:6379", Assert.Single(set.Members).Endpoint);
        Assert.Equal("ca", login.CaSecret);
    }
}
