using System.Collections.Immutable;
using Pulumi;
using Pulumi.Testing;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>One program run under mocks.</summary>
internal sealed record ClusterRun(RecordingMocks Mocks, ImmutableArray<Resource> Resources)
{
    public RedisCluster Cluster => Resources.OfType<RedisCluster>().Single();

    public static Task<ClusterRun> OfAsync(RedisClusterArgs args, string name = "cache", bool preview = false) =>
        OfAsync(() => _ = new RedisCluster(name, args, OptionsFor(args)), preview);

    /// <summary>The argument Kubernetes needs a Kubernetes provider.</summary>
    public static ComponentResourceOptions? OptionsFor(RedisInfraArgs args) =>
        args.Kubernetes is { Context: null, Kubeconfig: null } ? null
            : new() { Provider = new Pulumi.Kubernetes.Provider("own") };

    public static async Task<ClusterRun> OfAsync(Action program, bool preview = false)
    {
        var mocks = new RecordingMocks();
        var resources = await Deployment.TestAsync(mocks, new TestOptions { IsPreview = preview }, program);
        return new ClusterRun(mocks, resources);
    }
}
