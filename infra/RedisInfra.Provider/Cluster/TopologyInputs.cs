using RedisInfra.Admin.Nodes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>The inputs of a ClusterDrain and of a ClusterTopology, checked.</summary>
internal sealed record TopologyInputs(DesiredCluster Desired, ClusterAccess Access, KubernetesSettings? Kubernetes)
    : IInputs<TopologyInputs>
{
    public const int MinPasswordLength = 8;

    public string Id => Kubernetes is null ? Desired.Name : $"{Kubernetes.Namespace}/{Desired.Name}";

    /// <summary>The members' names, which are those of their pods.</summary>
    public IEnumerable<string> Names => Desired.Members.Select(member => member.Name);

    public static TopologyInputs? Read(InputReader reader)
    {
        var name = reader.Text("clusterName");
        if (name is { Length: 0 })
            reader.Fail("clusterName", "RI3103", "must not be empty");
        var members = MemberInputs.Read(reader);
        var access = ReadAccess(reader);
        // Below a second, ordinary pauses count as failures; above ten minutes nothing ever fails over.
        var timeout = reader.Number("nodeTimeoutMs", 1000, 600_000);
        var kubernetes = KubernetesSettings.Read(reader);
        return !reader.IsComplete ? null
            : new TopologyInputs(DesiredCluster.Of(name!, members!, timeout), access, kubernetes);
    }

    private static ClusterAccess ReadAccess(InputReader reader)
    {
        var password = reader.Text("password");
        var user = reader.Text("username");
        if (password is not null && password.Length < MinPasswordLength)
        {
            reader.Fail("password", "RI3106",
                $"has fewer than {MinPasswordLength} characters, and Redis answers thousands "
                + "of guesses a second. Use a longer one, or leave it out for a generated one");
        }
        if (user is { Length: 0 })
            reader.Fail("username", "RI3103", "must not be empty");
        return new ClusterAccess
        {
            User = user,
            Password = password,
            Other = reader.OtherLogin("username", "password"),
        };
    }
}
