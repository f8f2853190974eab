using k8s;
using k8s.Models;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components.Tests.Preflight;

public sealed class PublishedRolesTests
{
    /// <summary>Monitoring isn't checked, because its objects are left out without the Prometheus operator.</summary>
    [Fact]
    public void Role_IsWhatThePreflightChecks()
    {
        var published = Read<V1Role>("role.yaml").Rules.Where(rule => rule.ApiGroups is not ["monitoring.coreos.com"]);

        AccessRule[] optional = [new("", ["pods/resize"], ["patch"]), PublishedRoles.Certificates];
        Assert.Equal(PublishedRoles.Role.AddRange(optional).Select(Text), published.Select(Text));
    }

    [Fact]
    public void ClusterRole_HasWhatThePreflightChecks()
    {
        var published = Read<V1ClusterRole>("cluster-role.yaml").Rules.Select(Text).ToList();

        Assert.Contains(Text(PublishedRoles.Volumes), published);
        Assert.Contains(Text(PublishedRoles.Namespaces), published);
    }

    private static T Read<T>(string file) => KubernetesYaml.Deserialize<T>(
        File.ReadAllText(Path.Combine(Snapshots.TestFolder, "../../examples/rbac", file)));

    private static string Text(AccessRule rule) => string.Join(' ', [rule.Group, .. rule.Resources, .. rule.Verbs]);

    private static string Text(V1PolicyRule rule) =>
        string.Join(' ', [.. rule.ApiGroups, .. rule.Resources, .. rule.Verbs]);
}
