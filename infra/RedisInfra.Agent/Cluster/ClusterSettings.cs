using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Cluster;

/// <summary>The settings of Redis by which a member of a cluster tells others that it must not be promoted.</summary>
internal static class ClusterSettings
{
    public const string NodeTimeout = "cluster-node-timeout";
    public const string NoFailover = "cluster-replica-no-failover";
    public const string ValidityFactor = "cluster-replica-validity-factor";
    public const string Title = ElectionMark.Setting;

    /// <summary>This process title tells a running slot migration to open no more slots on this member.</summary>
    public const string StoppingTitle = "{title} {listen-addr} " + ServerSetup.StoppingMark;

    /// <inheritdoc cref="AgentTimeouts.RetiredTimeoutMs"/>
    public static readonly string RetiredTimeout = $"{AgentTimeouts.RetiredTimeoutMs}";

    /// <summary>The settings of a member that starts no election, with the title that says why.</summary>
    public static KeyValuePair<string, string>[] Marked(string title) => [new(NoFailover, "yes"), new(Title, title)];

    /// <summary>The declared values of the <see cref="Marked"/> settings.</summary>
    public static KeyValuePair<string, string>[] Unmarked(ServerFiles files) =>
    [
        new(NoFailover, files.DeclaredValue(NoFailover, "no")),
        new(Title, files.DeclaredValue(Title, ElectionMark.NoTitle)),
    ];
}
