using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Admin.Nodes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Shared.SchemaBuilder;

namespace RedisInfra.Provider.Cluster;

/// <summary>The inputs of a ClusterDrain and of a ClusterTopology, checked.</summary>
internal sealed record TopologyInputs(DesiredCluster Desired, ClusterAccess Access, KubernetesSettings? Kubernetes)
    : IInputs<TopologyInputs>
{
    public const int MinPasswordLength = 8;

    private static readonly ImmutableArray<(string, JsonObject)> s_access =
    [
        ("password", Secret("The password of all members.")),
        ("username", Text("The ACL user; the default user when absent.")),
        ("tls", TlsInputs.Schema.Reference),
        ("kubernetes", KubernetesSettings.Schema.Reference),
    ];

    /// <summary>The properties of a ClusterDrain.</summary>
    public static readonly ObjectSchema Drain = new(
        "ClusterDrain", "Moves slots and master roles away from members before their pods are removed.")
    {
        Identity = "clusterName",
        Required =
        [
            ("clusterName", Text("The cluster's name, for messages and the id.")),
            ("members", List(MemberInputs.Schema, "All members: at least 3 shards.")),
        ],
        Optional =
        [
            .. s_access,
            ("keepsShards", Flag("Whether existing members keep their shards, and only new ones are assigned one.")),
        ],
        Outputs =
        [
            ("safeMembers", Texts("The names of the members that remain.")),
            ("unreached", Texts("The names of members that left and couldn't be emptied.")),
        ],
    };

    /// <summary>The properties of a ClusterTopology.</summary>
    public static readonly ObjectSchema Topology = Drain with
    {
        Name = "ClusterTopology",
        Description = "Forms the declared Redis Cluster, or adopts the existing one, and verifies it.",
        Optional =
        [
            .. s_access,
            ("nodeTimeoutMs", Whole("cluster-node-timeout in milliseconds; unchanged when absent.")),
            ("workloads", Texts("Digests of the workloads: when one changes the cluster is verified again.")),
        ],
        Outputs =
        [
            ("state", Text("\"ok\" when every member agreed, else \"degraded\".")),
            ("slotsAssigned", Whole("The number of slots with an owner: 16384.")),
            ("masters", Whole("The number of members that own slots.")),
            ("replicas", Whole("The number of replicas.")),
            ("nodes", List(TopologyOutputs.Node, "The members as they were last seen.")),
            ("adopted", Flag("Whether the cluster existed before it was declared.")),
            ("endpoints", Texts("The members' addresses for clients: \"host:port\".")),
        ],
    };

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
        reader.Texts("workloads");
        reader.Flag("keepsShards");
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
            Tls = TlsInputs.Read(reader),
        };
    }
}
