using RedisInfra.Kubernetes;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Preflight;

namespace Lab.Tests.Preflight;

/// <summary>The preflight as a user who may do little.</summary>
public sealed class PermissionsTests : ProjectFixture
{
    private const string Subject = "RedisCluster \"cache\"";

    private const string Few = """
        [
            { apiGroups: [""], resources: [configmaps], verbs: [get, create, patch] },
            { apiGroups: [""], resources: [secrets], verbs: [get] },
        ]
        """;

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
    public async Task Read_UserWithFewPermissions_MissingOnesAreFindingsAndUnreadableFactsAreNot()
    {
        await using var user = await RestrictedUser.WithAsync(Project.Place, Few);

        await using var client = await KubeClient.ConnectAsync(new(user.Kubeconfig, Lab.Context, Project.Namespace));
        var facts = await new PreflightReader(client, Project.Namespace).ReadAsync(s_needs, default);

        var findings = PreflightRules.Evaluate(Subject, Project.Namespace, s_needs, facts);
        Assert.Collection(
            findings.Select(finding => finding.ToString()),
            finding => Assert.Matches(
                "^RI4007 .* may not create, patch secrets, statefulsets.apps; get, create pods/portforward in "
                + $"namespace \"{Project.Namespace}\".* the Role ",
                finding),
            finding => Assert.Matches("^RI4007 .* may not create persistentvolumes in .* ClusterRole ", finding));
        Assert.Equal(
            ["the namespace", "the number of nodes", "storage classes", "node ports"],
            facts.Gaps.Select(gap => gap.What));
        Assert.All(facts.Gaps, gap => Assert.Contains("forbidden", gap.Why));
    }

    [LabFact]
    public async Task Up_UserWithFewPermissions_ListsAllMissingOnesAndCreatesNothing()
    {
        await using var user = await RestrictedUser.WithAsync(Project.Place, Few);
        Project.Environment["KUBECONFIG"] = user.Kubeconfig;

        var output = (await Project.RunAsync("up", "--yes")).Failed("RI4606").Output;

        var finding = output.Split('\n').First(line => line.Contains("RI4007 RedisCluster", StringComparison.Ordinal));
        string[] rights =
        [
            "list, watch, create, patch, delete secrets", "serviceaccounts", "poddisruptionbudgets.policy",
            "networkpolicies", "statefulsets.apps", "pods/portforward", $"in namespace \"{Project.Namespace}\"",
        ];
        Assert.All(rights, right => Assert.Contains(right, finding, StringComparison.Ordinal));
        Assert.DoesNotContain("pods/exec", finding, StringComparison.Ordinal);
        Assert.Empty(await Project.ObjectsAsync());
    }
}
