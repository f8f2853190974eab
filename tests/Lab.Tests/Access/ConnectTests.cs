using RedisInfra.Kubernetes;
using RedisInfra.Redis.Diagnostics;

namespace Lab.Tests.Access;

public sealed class ConnectTests
{
    [LabFact]
    public async Task ConnectAsync_KubeconfigByPathOrAsText_ReachesTheLab()
    {
        foreach (var kubeconfig in new[] { Lab.Kubeconfig, await File.ReadAllTextAsync(Lab.Kubeconfig) })
        {
            await using var client = await KubeClient.ConnectAsync(
                new KubeTarget(kubeconfig, Lab.Context, "somewhere"));
            Assert.Equal("somewhere", client.Context.Namespace);
            Assert.NotNull(await client.GetAsync("v1", "Namespace", null, "default", default));
        }
    }

    [LabFact]
    public async Task ShareAsync_Again_UsesTheSameClient_AndStillRefusesAnotherIdentity()
    {
        var target = new KubeTarget(Lab.Kubeconfig, Lab.Context, "kube-public");
        var first = await KubeClient.ShareAsync(target, default);
        await first.DisposeAsync();
        await first.IdentityAsync(default);

        Assert.Same(first, await KubeClient.ShareAsync(target, default));
        Assert.NotSame(first, await KubeClient.ShareAsync(target with { Namespace = "default" }, default));
        var refused = await Assert.ThrowsAsync<UnreachableException>(
            () => KubeClient.ShareAsync(target with { Identity = "another" }, default));
        Assert.Contains("RI4010", refused.Message);
    }

    [LabFact]
    public async Task ConnectAsync_WhatCanGoWrong_IsSaidWithItsCode()
    {
        Assert.Matches(
            "^RI4003 context \"lbb\": .*Did you mean \"lab\"",
            await RefusedAsync(new KubeTarget(Lab.Kubeconfig, "lbb")));

        var server = (await new KubeTarget(Lab.Kubeconfig, Lab.Context).ResolveAsync(default)).Server;
        var answer = await RefusedAsync(new KubeTarget($$$"""
            clusters: [{name: k, cluster: {server: "{{{server}}}", insecure-skip-tls-verify: true}}]
            users: [{name: u, user: {token: not-a-token}}]
            contexts: [{name: c, context: {cluster: k, user: u}}]
            current-context: c
            """));
        Assert.StartsWith("RI4006 context \"c\": ", answer);
        Assert.DoesNotContain("not-a-token", answer);
    }

    private static async Task<string> RefusedAsync(KubeTarget target) =>
        (await Assert.ThrowsAsync<UnreachableException>(() => KubeClient.ConnectAsync(target))).Message;
}
