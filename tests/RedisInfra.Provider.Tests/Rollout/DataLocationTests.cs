using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed class DataLocationTests
{
    private const string Spec = """
        { "containers": [{ "name": "redis", "command": ["redis-server", "redis.conf"],
            "env": [{ "name": "POD_NAME", "valueFrom": { "fieldRef": { "fieldPath": "metadata.name" } } }],
            "volumeMounts": [{ "name": "data", "mountPath": "/data", "subPathExpr": "$(POD_NAME)" }] }],
          "volumes": [{ "name": "data", "persistentVolumeClaim": { "claimName": "data-cache-0" } }] }
        """;

    private static readonly string s_moved = Spec.Replace("data-cache-0", "other");

    [Theory]
    [InlineData("redis-server", "valkey-server", false)]
    [InlineData("data-cache-0", "other", true)]
    [InlineData("$(POD_NAME)", "other", true)]
    [InlineData("subPathExpr", "subPath", true)]
    [InlineData("metadata.name", "metadata.uid", true)]
    [InlineData("redis.conf", "redis.conf\", \"--dir\", \"/tmp", true)]
    [InlineData("redis.conf", "redis.conf\", \"--loglevel\", \"debug", false)]
    public void Differs_EditedPod_OnlyIfItsFilesAreElsewhere(string declared, string edited, bool expected)
    {
        var pod = Pod(Spec.Replace(declared, edited));

        Assert.Equal(expected, DataLocation.Differs(Template(Spec).TypedSpec, pod));
    }

    [Theory]
    [InlineData("/data/appendonlydir", "emptyDir", true, true)]
    [InlineData("/data/", "ephemeral", true, true)]
    [InlineData("/data/appendonlydir", "hostPath", true, true)]
    [InlineData("/data/appendonlydir", "persistentVolumeClaim", true, false)]
    [InlineData("/database", "emptyDir", false, false)]
    [InlineData("/log", "emptyDir", false, false)] // Only ZooKeeper has data there.
    [InlineData("/vault/secrets", "emptyDir", false, false)]
    public void Pod_WithAnAddedMount_OnlyCountsInADataFolder(string path, string kind, bool differs, bool isEphemeral)
    {
        var pod = Pod(Spec);
        var volume = new JsonObject { ["name"] = "added", [kind] = new JsonObject() };
        pod.Spec.Volumes.Add(volume.As<V1Volume>());
        pod.Spec.Containers[0].VolumeMounts.Add(new V1VolumeMount { Name = "added", MountPath = path });

        Assert.Equal(differs, DataLocation.Differs(Template(Spec).TypedSpec, pod));
        Assert.Equal(isEphemeral, PodDiagnosis.IsEphemeral(pod));
    }

    [Theory]
    [InlineData("/tmp", true)]
    [InlineData("/data/other", false)]
    public void IsEphemeral_OptionDir_IsTrueOutsideTheVolume(string folder, bool expected)
    {
        var pod = Pod(Spec);
        pod.Spec.Containers[0].Args = ["--dir", folder];

        Assert.Equal(expected, PodDiagnosis.IsEphemeral(pod));
    }

    [Fact]
    public void Differs_VolumeComesFromThePvcTemplate_IsTheSame()
    {
        var template = Template(Spec);
        template.Spec.Remove("volumes");

        Assert.False(DataLocation.Differs(template.TypedSpec, Pod(Spec)));
    }

    [Fact]
    public void MovesFiles_StorageIsDeclaredAnew_IsLeftToOtherChecks() =>
        Assert.False(TemplateEdits.MovesFiles(Pod(Spec), Template(s_moved), Template(Spec), workload: null));

    [Fact]
    public void MovesFiles_EditIsDeclaredNow_KeepsTheFiles() =>
        Assert.False(TemplateEdits.MovesFiles(Pod(s_moved), Template(s_moved), Template(Spec), workload: null));

    [Fact]
    public void MovesFiles_EditedPodIsAnOrphan_IsTrue() =>
        Assert.True(TemplateEdits.MovesFiles(Pod(s_moved), Template(Spec), Template(Spec), workload: null));

    [Theory]
    [InlineData("pulumi-redisinfra", true, false)] // A webhook has changed the template.
    [InlineData("pulumi-redisinfra", false, true)] // Only the pod still has the edit.
    [InlineData("kubectl-create", true, true)]
    public void MovesFiles_PodHasAnotherPvc_UnlessPulumiHasAppliedIt(string manager, bool isInWorkload, bool expected)
    {
        var applied = isInWorkload ? s_moved : Spec;
        var workload = JsonNode.Parse($$"""
            { "metadata": { "managedFields": [{ "manager": "{{manager}}" }] },
              "spec": { "template": { "spec": {{applied}} } } }
            """)!.AsObject();

        Assert.Equal(expected, TemplateEdits.MovesFiles(Pod(s_moved), Template(Spec), Template(Spec), workload));
    }

    private static DeclaredPod Template(string spec) =>
        new(new JsonObject(), new JsonObject(), JsonNode.Parse(spec)!.AsObject());

    private static V1Pod Pod(string spec) =>
        new() { Metadata = new() { Name = "cache-0" }, Spec = JsonNode.Parse(spec)!.As<V1PodSpec>() };
}
