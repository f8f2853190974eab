using System.Text.Json.Nodes;
using Lab.Tests.Preflight;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;

namespace Lab.Tests.Api;

/// <summary>RBAC, quotas and other admission plugins all answer 403, so only their words tell them apart.</summary>
public sealed class AdmissionTests(LabNamespace ns) : IClassFixture<LabNamespace>, IAsyncLifetime
{
    private KubeClient _client = null!;

    public async Task InitializeAsync()
    {
        _client = await KubeClient.ConnectAsync(new KubeTarget(Lab.Kubeconfig, Lab.Context, ns.Name));
        await ns.ApplyAsync("apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: none}\nspec: {hard: {pods: 0}}");
        // Until it is counted, pods are refused in other words.
        await Poll.UntilAsync(IsCountedAsync, Poll.Healing, () => "the status of the quota");

        async Task<bool> IsCountedAsync() =>
            (await _client.GetAsync("v1", "ResourceQuota", null, "none", default))!["status"]?["used"] is not null;
    }

    public async Task DisposeAsync() => await _client.DisposeAsync();

    [LabFact]
    public async Task DryRun_UnknownPriorityClass_RefusesTheRestart()
    {
        var pod = Manifests.Pod("dry-run");
        pod["spec"]!["priorityClassName"] = "unknown";

        var refusal = await DryRunAsync(_client, pod);

        Assert.False(refusal.IsMissingPermission);
        Assert.Matches("would refuse the new pods: .*no PriorityClass", $"{PodCapacityRules.Refused("a", refusal)}");
    }

    [LabFact]
    public async Task DryRun_QuotaHasNoRoomForAnExtraPod_IsNoRisk()
    {
        var refusal = await DryRunAsync(_client, Manifests.Pod("dry-run"));

        Assert.False(refusal.IsMissingPermission);
        Assert.Null(PodCapacityRules.Refused("a", refusal));
    }

    [LabFact]
    public async Task DryRun_UserMayNotCreatePods_IsAMissingPermission()
    {
        await using var user = await RestrictedUser.WithAsync(ns, "[]");
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(user.Kubeconfig, Lab.Context, ns.Name));

        Assert.True((await DryRunAsync(client, Manifests.Pod("dry-run"))).IsMissingPermission);
    }

    [LabTheory]
    [InlineData("StatefulSet")]
    [InlineData("Deployment")]
    public async Task WaitAsync_QuotaExceeded_FailsFastWithTheQuotasWords(string kind)
    {
        var workload = Manifests.StatefulSet("refused");
        workload["kind"] = kind;
        var applied = await _client.ApplyAsync(workload, null, default);
        var waiter = new ReadinessWaiter(_client, new() { ShortGrace = TimeSpan.FromSeconds(1) });

        var failed = await Assert.ThrowsAsync<ReadinessException>(() => waiter.WaitAsync(applied, null, default));

        Assert.False(failed.IsTimeout);
        var reason = Assert.Single(failed.Reasons);
        Assert.Equal(ReasonKind.Refused, reason.Kind);
        Assert.Contains("exceeded quota: none, requested: pods=1", reason.Message);
    }

    private static Task<KubeException> DryRunAsync(KubeClient client, JsonObject pod) =>
        Assert.ThrowsAsync<KubeException>(() => client.DryRunAsync(pod, default));
}
