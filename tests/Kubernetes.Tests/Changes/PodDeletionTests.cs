using RedisInfra.Provider.Shared;

namespace Kubernetes.Tests.Changes;

/// <summary>A pod may be replaced while its data is checked. Nobody has looked at the data of its successor.</summary>
public sealed class PodDeletionTests(LabNamespace ns) : IClassFixture<LabNamespace>
{
    [LabFact]
    public async Task DeletePodAsync_AnotherPodHasTheName_LeavesThatPod()
    {
        // No node has this label, so the pod never starts, and a deletion takes effect at once.
        await ns.ApplyAsync($$"""
            apiVersion: v1
            kind: Pod
            metadata: { name: server }
            spec: { nodeSelector: { disk: none }, containers: [ { name: redis, image: {{Lab.OldRedisImage}} } ] }
            """);
        var uid = await FindUidAsync();
        var settings = new KubernetesSettings(ns.Name, Lab.Context, Lab.Kubeconfig, null, KeepsPvcs: false);
        var client = await ProviderEnvironment.OpenSharedAsync(settings, default);

        await client.DeletePodAsync("server", Guid.NewGuid().ToString(), default);
        Assert.Equal(uid, await FindUidAsync());

        await client.DeletePodAsync("server", uid, default);
        Assert.Equal("", await FindUidAsync());
    }

    private Task<string> FindUidAsync() =>
        ns.KubectlAsync("get", "pod/server", "--ignore-not-found", "-o", "jsonpath={.metadata.uid}");
}
