using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Kubernetes;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components.Tests.Shared;

/// <summary>Transforms and options of Pulumi can't make Kubernetes delete pods with data.</summary>
public sealed class TransformGuardTests
{
    private const string StatefulSet = "kubernetes:apps/v1:StatefulSet";

    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Transformation_CreatesBeforeItDeletes_IsOverruled(string topology)
    {
        var objects = new ConcurrentBag<CustomResourceOptions>();

        await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, null, null, With(child =>
        {
            if (child is not { Resource: KubernetesResource, Options: CustomResourceOptions options })
                return;
            options.DeleteBeforeReplace = false;
            if (child.Resource is not (PersistentVolume or PersistentVolumeClaim))
                objects.Add(options);
        })));

        Assert.NotEmpty(objects);
        Assert.All(objects, options => Assert.True(options.DeleteBeforeReplace));
    }

    /// <summary>Unlike the pods of a StatefulSet, its pod would be deleted with it.</summary>
    [Fact]
    public async Task Replacement_OfTheDeploymentOfAServer_DoesNotDeleteFirst()
    {
        var children = new ConcurrentBag<ResourceTransformationArgs>();
        var args = new RedisStandaloneArgs { Workload = RedisStandaloneWorkload.Deployment };

        await ClusterRun.OfAsync(() => _ = new RedisStandalone("cache", args, With(children.Add)));

        var server = children.Single(child => child.Args is DeploymentArgs);
        Assert.Null(((CustomResourceOptions)server.Options).DeleteBeforeReplace);
    }

    [Theory]
    [InlineData("spec.replicas")]
    [InlineData("spec.ordinals")]
    [InlineData("spec.updateStrategy")]
    [InlineData("metadata.annotations")]
    public async Task Transformation_ChangesAGuardedField_IsRefusedBeforeTheStatefulSetIsRegistered(string path)
    {
        var mocks = new RecordingMocks();
        var options = With(child =>
        {
            if (child.Args is StatefulSetArgs set)
                Change(set, path);
        });

        var refusal = await Assert.ThrowsAnyAsync<Exception>(
            () => RunAsync(mocks, () => { _ = new RedisCluster("cache", new(), options); }));

        refusal.Message.Says("RI2015 ", $"changes {path} of StatefulSet cache-shard-");
        Assert.DoesNotContain(mocks.Requests, request => request.Type == StatefulSet);
    }

    /// <summary>Without its budget, a server would have no maxmemory.</summary>
    [Fact]
    public async Task Transformation_ReplacesTheAnnotationsOfPods_IsRefused()
    {
        const string Path = "spec.template.metadata.annotations";
        var options = With(child =>
        {
            if (child.Args is StatefulSetArgs set)
                Change(set, Path);
        });

        var refusal = await Assert.ThrowsAnyAsync<Exception>(
            () => RunAsync(new RecordingMocks(), () => { _ = new RedisStandalone("cache", new(), options); }));

        refusal.Message.Says("RI2015 ", $"changes {Path} of StatefulSet cache");
    }

    /// <summary>A transform runs in the engine, so the program only sees its result.</summary>
    [Fact]
    public async Task Outputs_HaveAnotherSize_AreRefusedBeforeAnyPodRestarts()
    {
        var mocks = new ChangedOutputs(StatefulSet, outputs =>
        {
            var spec = (ImmutableDictionary<string, object>)outputs["spec"];
            return outputs.SetItem("spec", spec.SetItem("replicas", 1.0));
        });

        var refusal = await Assert.ThrowsAnyAsync<Exception>(
            () => RunAsync(mocks, () => { _ = new RedisSentinel("cache", new()); }));

        refusal.Message.Says("RI2015 ", "changes spec.replicas of StatefulSet cache-member");
        Assert.DoesNotContain(mocks.Inner.Requests, request => request.Name == "cache-rollout");
    }

    /// <summary>The engine returns the old outputs of a resource that --target leaves out.</summary>
    [Fact]
    public async Task Size_DrainWasSkipped_StaysAsTheDrainHasLeftIt()
    {
        var fourShards = ImmutableArray.Create<object>("cache-0", "cache-1", "cache-2", "cache-3");
        var mocks = new ChangedOutputs("redisinfra:index:Drain", outputs => outputs.SetItem("safePods", fourShards));
        var args = new RedisClusterArgs { Shards = 3, ReplicasPerShard = 0, Workload = RedisWorkload.Single };

        await RunAsync(mocks, () => { _ = new RedisCluster("cache", args); });

        var set = JsonSerializer.SerializeToNode(mocks.Inner.Requests.Single(item => item.Type == StatefulSet).Inputs)!;
        Assert.Equal(4, (int)set["spec"]!["replicas"]!);
        Assert.Equal(GuardedFields.Orphan, (string?)set["metadata"]!["annotations"]![GuardedFields.PropagationKey]);
    }

    [Fact]
    public async Task Template_FilesWereSkipped_MountsTheSecretsThatExist()
    {
        var mocks = new ChangedOutputs("redisinfra:index:PodFiles", outputs => outputs.SetItem("version", "old"));

        await RunAsync(mocks, () => { _ = new RedisStandalone("cache", new()); });

        var set = JsonSerializer.Serialize(mocks.Inner.Requests.Single(item => item.Type == StatefulSet).Inputs);
        Assert.Contains("\"cache-agent-old\"", set);
        Assert.Contains("\"cache-config-old\"", set);
    }

    [Fact]
    public async Task DeletedWith_FinalBackupIsNeeded_IsRefused()
    {
        var refusal = await Assert.ThrowsAnyAsync<Exception>(
            () => DeclareDeletedWithAsync(new RedisStorage.Ephemeral()));

        refusal.Message.Says("RI2015 ", "the option DeletedWith", "the final backup would be skipped");
    }

    [Fact]
    public Task DeletedWith_NoFinalBackupIsNeeded_IsAccepted() => DeclareDeletedWithAsync(new RedisStorage.Claims());

    private static Task RunAsync(IMocks mocks, Action program) =>
        Deployment.TestAsync(mocks, new() { IsPreview = false }, program);

    private static Task<ClusterRun> DeclareDeletedWithAsync(RedisStorage storage) => ClusterRun.OfAsync(() =>
    {
        var args = new RedisStandaloneArgs
        {
            Server = { Storage = storage },
            Backups = new() { To = new RedisBackupTarget.Claim { Name = "backups" } },
        };
        _ = new RedisStandalone("cache", args, new() { DeletedWith = new ConfigMap("owner", new()) });
    });

    private static ComponentResourceOptions With(Action<ResourceTransformationArgs> change) => new()
    {
        ResourceTransformations =
        {
            child =>
            {
                change(child);
                return new ResourceTransformationResult(child.Args, child.Options);
            },
        },
    };

    private static void Change(StatefulSetArgs set, string path)
    {
        set.Metadata = set.Metadata!.Apply(metadata =>
        {
            if (path == "metadata.annotations")
                metadata.Annotations = new() { ["team"] = "shop" };
            return metadata;
        });
        set.Spec = set.Spec!.Apply(spec =>
        {
            if (path == "spec.replicas")
                spec.Replicas = 1;
            if (path == "spec.ordinals")
                spec.Ordinals = new StatefulSetOrdinalsArgs { Start = 1 };
            if (path == "spec.updateStrategy")
                spec.UpdateStrategy = null;
            if (path == "spec.template.metadata.annotations")
                spec.Template = new PodTemplateSpecArgs { Spec = spec.Template.Apply(template => template.Spec!) };
            return spec;
        });
    }

    private sealed class ChangedOutputs(
        string type, Func<ImmutableDictionary<string, object>, ImmutableDictionary<string, object>> change) : IMocks
    {
        public RecordingMocks Inner { get; } = new();

        public async Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            var (id, state) = await Inner.NewResourceAsync(args);
            return (id, args.Type == type ? change((ImmutableDictionary<string, object>)state) : state);
        }

        public Task<object> CallAsync(MockCallArgs args) => Inner.CallAsync(args);
    }
}
