using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>Which members are asked or inspected before pods are created.</summary>
public sealed class FolderAssignerTests
{
    private const string Template = $$"""
        {
          "initContainers": [
            { "name": "seed" },
            { "name": "agent", "restartPolicy": "Always", "command": ["dotnet", "{{PodLayout.AgentProgram}}"],
              "env": [{ "name": "POD_NAME", "valueFrom": {} }],
              "volumeMounts": [
                { "name": "data", "mountPath": "/data", "subPathExpr": "$(POD_NAME)" },
                { "name": "access" }, { "name": "assignment" }
              ] }
          ],
          "containers": [{ "name": "redis", "volumeMounts": [{ "name": "data" }] }],
          "volumes": [
            { "name": "access", "secret": { "secretName": "cache-access" } },
            { "name": "assignment", "secret": { "secretName": "cache-folders" } }
          ]
        }
        """;

    private readonly FakeKubernetes _cluster = new();
    private readonly Dictionary<string, string> _installations = [];
    private readonly List<JsonObject> _inspections = [];
    private string? _sharedPvc;

    public FolderAssignerTests() => _cluster.WhyNotReady = pod =>
    {
        _inspections.Add(pod);
        return null;
    };

    [Fact]
    public async Task Plan_NoVolumeExists_CreatesNoPod()
    {
        _cluster.Add("PersistentVolumeClaim", "data-cache-0");

        var plan = await UpAsync("cache-0", "cache-1");

        Assert.Empty(plan.Refusals);
        Assert.Empty(_inspections);
    }

    [Fact]
    public async Task Plan_KeptVolume_IsReadByAPodWithOnlyTheAgent_WhichIsDeletedAgain()
    {
        Keep("cache-1", "first");

        var plan = await UpAsync("cache-0", "cache-1");

        Assert.Equal("first", plan.Assignment.Installation);
        var pod = Assert.Single(_inspections);
        Assert.Empty(pod["spec"]!["initContainers"]!.AsArray());
        Assert.Equal("cache-1", (string?)Assert.Single(pod["spec"]!["containers"]!.AsArray())!["env"]![0]!["value"]);
        Assert.Contains("data-cache-1", pod["spec"]!["volumes"]!.ToJsonString());
        Assert.DoesNotContain("cache-folders", pod.ToJsonString());
        Assert.NotEqual("cache", (string?)pod["metadata"]!["labels"]!["app.kubernetes.io/instance"]);
        Assert.DoesNotContain(_cluster.Objects.Values, value => value.Kind() == "Pod");
    }

    [Theory]
    [InlineData(12)]
    [InlineData(108)]
    public async Task Plan_ManyMembersOnOneExport_AreReadByOnePodThatMountsAllOfIt(int count)
    {
        _sharedPvc = "data-cache-0";
        Keep("cache-0", "first");
        string[] members = [.. Enumerable.Range(0, count).Select(number => $"cache-{number}")];

        await UpAsync(members);

        var mount = Assert.Single(_inspections)["spec"]!["containers"]![0]!["volumeMounts"]![0]!;
        Assert.Equal("""{"name":"data","mountPath":"/data"}""", mount.ToJsonString());
        var calls = _cluster.Requests.Select(request => request.Body).OfType<AgentCall.DescribeFolders>();
        Assert.Equal(members, Assert.Single(calls).Members);
    }

    [Fact]
    public async Task Plan_ScaleOut_InspectsOnlyTheNewMember_AndRefusesAnEarlierInstallation()
    {
        Keep("cache-0", "second");
        await UpAsync("cache-0");
        _cluster.Add("StatefulSet", "cache")["spec"]!["replicas"] = 1;
        Keep("cache-1", "first");
        _inspections.Clear();

        var plan = await UpAsync("cache-0", "cache-1");

        Assert.Equal("cache-1-inspect", Assert.Single(_inspections).Name());
        Assert.Matches("^RI4830 .* data of the installation ", $"{Assert.Single(plan.Refusals)}");
    }

    [Fact]
    public async Task Plan_AgentOfAnExistingPodHoldsItsServerBack_SaysWhy()
    {
        await UpAsync("cache-0");
        _cluster.Add("Pod", "cache-0")["spec"] = JsonNode.Parse(Template);
        Keep("cache-0", "another");

        var plan = await UpAsync("cache-0");

        Assert.Empty(_inspections);
        Assert.Matches("^RI4830 .* data of the installation ", $"{Assert.Single(plan.Refusals)}");
    }

    [Fact]
    public async Task Plan_VolumeCannotBeRead_FailsAndAssignsNothing()
    {
        Keep("cache-0", "first");
        _cluster.Refusal = new KubeException(System.Net.HttpStatusCode.Forbidden, "Forbidden", "exceeded quota");

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => UpAsync("cache-0"));

        Assert.Contains("RI4813", failure.Message);
        Assert.DoesNotContain(_cluster.Objects.Values, value => value.Kind() == "Secret");
    }

    [Fact]
    public async Task Plan_UnreadableAssignment_IsRebuiltUnlessItIsNewer()
    {
        Keep("cache-0", "first");
        await UpAsync("cache-0");

        Store("{"u8);
        Assert.Equal("first", (await UpAsync("cache-0")).Assignment.Installation);

        Store("""{"format":2}"""u8);
        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => UpAsync("cache-0"));
        Assert.StartsWith("RI5010 Secret prod/cache-folders: ", refusal.Message);

        void Store(ReadOnlySpan<byte> text) =>
            _cluster.Objects["Secret prod/cache-folders"]["data"]![PodLayout.Assignment] =
                Convert.ToBase64String(text);
    }

    private void Keep(string member, string installation)
    {
        _cluster.Add("PersistentVolumeClaim", $"data-{member}")["spec"]!["volumeName"] = "volume";
        _installations[member] = installation;
    }

    private AgentReply Describe(string pod, AgentCall call)
    {
        var member = pod.Replace("-inspect", "");
        FolderReport folder = new(member, "/data")
        {
            Record = new(member, new FolderOwner(_cluster.Identity, "prod", "cache"), member, _installations[member]),
            DataFiles = "dump.rdb 100",
        };
        return AgentReply.Done with { Folders = [folder] };
    }

    private async Task<FolderPlan> UpAsync(params string[] members)
    {
        var labels = new JsonObject { ["app.kubernetes.io/instance"] = "cache" };
        var pod = new DeclaredPod(labels, new JsonObject(), JsonNode.Parse(Template)!.AsObject());
        var kubernetes = new KubernetesSettings("prod", null, null, null, true) { Deployment = "cache" };
        var spec = new DataCheckSpec("redis:8.8", MemoryLimit: 0)
        {
            Subject = "cache",
            Pods = "app.kubernetes.io/instance=cache",
            Members = [.. members],
            Volumes = [new("data") { SharedClaim = _sharedPvc }],
            FoldersSecret = "cache-folders",
        };
        var inputs = new DeclaredChange(spec, kubernetes, pod);
        _cluster.Agent = Describe;
        var objects = await ServerObjects.ReadAsync(_cluster.Open(), inputs.Spec, default);
        var review = new FolderAssigner(_cluster.Environment(), inputs, _cluster.Open());

        var observation = await review.ObserveAsync(objects, default);
        var plan = await review.PlanAsync(observation, _ => { }, default);
        if (plan.Refusals.Count == 0)
            await review.SaveAsync(observation, plan.Assignment, default);
        return plan;
    }
}
