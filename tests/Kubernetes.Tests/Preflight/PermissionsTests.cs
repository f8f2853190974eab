using System.Diagnostics;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;

namespace Kubernetes.Tests.Preflight;

/// <summary>The preflight as a user who may do little.</summary>
public sealed class PermissionsTests(LabNamespace place) : IClassFixture<LabNamespace>
{
    private const string Subject = "RedisCluster \"cache\"";

    private const string Few = """
        [
            { apiGroups: [""], resources: [configmaps], verbs: [get, create, patch] },
            { apiGroups: [""], resources: [secrets], verbs: [get] },
        ]
        """;

    /// <summary>A stall costs one of them.</summary>
    private const int MaxTries = 5;

    /// <summary>The aim is 300 ms; this leaves room for a machine that does other things too.</summary>
    private static readonly TimeSpan s_fast = TimeSpan.FromMilliseconds(1500);

    private static readonly PreflightSpec s_needs = new()
    {
        Service = "cache",
        Claims = [new("Storage.StorageClass", null)],
        Places = [new("members", 1, "kubernetes.io/hostname")],
        NodePorts = [new("Service.NodePort", 30079, "cache")],
        Rules =
        [
            new("", ["configmaps", "secrets"], ["get", "create", "patch"], false),
            new("apps", ["statefulsets"], ["create", "patch"], false),
            new("", ["pods/portforward"], ["get", "create"], false),
            new("", ["persistentvolumes"], ["create"], true),
        ],
    };

    [LabFact]
    public async Task Read_UserWithFewRights_MissingOnesAreFindingsAndUnreadableFactsAreNot()
    {
        using var user = await RestrictedUser.WithAsync(place, Few);

        var settings = Settings(user.Kubeconfig, RestrictedUser.Context);
        await using var client = await KubeClient.ConnectAsync(settings.Target);
        var facts = await new PreflightReader(client, place.Name).ReadAsync(s_needs, default);

        var findings = PreflightRules.Evaluate(Subject, place.Name, s_needs, facts);
        Assert.Collection(
            findings.Select(finding => finding.ToString()),
            finding => Assert.Matches(
                "^RI4007 .* may not create, patch secrets, statefulsets.apps; get, create pods/portforward in "
                + $"namespace \"{place.Name}\".* a Role ",
                finding),
            finding => Assert.Matches("^RI4007 .* may not create persistentvolumes in .* ClusterRole ", finding));
        Assert.Equal(
            ["the namespace", "the number of nodes", "storage classes", "node ports"],
            facts.Gaps.Select(gap => gap.What));
        Assert.All(facts.Gaps, gap => Assert.Contains("forbidden", gap.Why));
    }

    [LabFact]
    public async Task Up_UserWithFewRights_IsToldAllThatAreMissingAndNothingIsMade()
    {
        using var user = await RestrictedUser.WithAsync(place, Few);
        using var stack = new StackFolder(
            user.Kubeconfig, RestrictedUser.Context, place.Name, "image: \"lab/redis:7.0-debian12\"");

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit != 0, output);
        var finding = output.Split('\n').First(line => line.Contains("RI4007 RedisCluster", StringComparison.Ordinal));
        string[] rights =
        [
            "create, patch, list, delete secrets", "serviceaccounts", "poddisruptionbudgets.policy", "networkpolicies",
            "get, create, patch, list, watch services, statefulsets.apps", "pods/portforward",
            $"in namespace \"{place.Name}\"",
        ];
        Assert.All(rights, right => Assert.Contains(right, finding, StringComparison.Ordinal));
        Assert.DoesNotContain("pods/exec", finding, StringComparison.Ordinal);
        Assert.Contains("RI4606", output);
        Assert.Equal("", await place.KubectlAsync(
            "get", "statefulset,service,pvc,pdb,pod", "-o", "name", "--ignore-not-found"));
        Assert.DoesNotContain("refused", await place.KubectlAsync("get", "configmap,secret", "-o", "name"));
    }

    [LabFact]
    public async Task Read_Administrator_EverythingIsKnownAndFast()
    {
        var settings = Settings(Lab.Kubeconfig, Lab.Context);
        var target = new KubeTarget(settings.Kubeconfig, settings.Context, settings.Namespace);
        await using var client = await KubeClient.ConnectAsync(target);
        var reader = new PreflightReader(client, place.Name);
        await reader.ReadAsync(s_needs, default);
        var best = TimeSpan.MaxValue;
        for (var tries = 0; tries < MaxTries && best > s_fast; tries++)
        {
            var start = Stopwatch.GetTimestamp();

            var facts = await reader.ReadAsync(s_needs, default);

            var elapsed = Stopwatch.GetElapsedTime(start);
            if (elapsed < best)
                best = elapsed;
            Assert.Empty(facts.Gaps);
            Assert.Empty(PreflightRules.Evaluate(Subject, place.Name, s_needs with { NodePorts = [] }, facts));
        }

        TimeLimitException.ThrowIfOver(s_fast, best, "the check");
    }

    private KubernetesSettings Settings(string kubeconfig, string context) =>
        new(place.Name, context, kubeconfig, null, true);
}
