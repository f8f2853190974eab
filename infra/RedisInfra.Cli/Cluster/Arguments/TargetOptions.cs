using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Options;
using RedisInfra.Cli.Takeover;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>The options that every cluster command has.</summary>
internal sealed class TargetOptions(bool clusterExists = true)
{
    private readonly AddressList _nodes = new("--nodes", clusterExists
        ? "Members of the cluster. One reachable member is enough to find the others."
        : "All members of the new cluster.");

    private readonly AddressList _without = new(
        "--without", "Members that are permanently down and own no slots. They may be unreachable.");

    private readonly AccessOptions _access = new();

    private readonly NumberOption _timeout = NumberOption.Duration(
        "--timeout", "The timeout of the whole command: 30s, 10m, 2h.", TimeSpan.FromSeconds(1), TimeSpan.FromDays(7));

    /// <summary>Adds the options; a cluster that doesn't exist yet has no members to leave out.</summary>
    public void AddTo(Command command)
    {
        command.Add(_nodes.Option);
        if (clusterExists)
            command.Add(_without.Option);

        _access.AddTo(command);
        command.Add(_timeout.Option);
    }

    public ClusterTarget Read(ParseResult parsed, Findings findings)
    {
        var nodes = _nodes.Read(parsed, findings);
        if (_nodes.Texts(parsed).IsEmpty)
        {
            findings.Invalid(
                "--nodes", "No member is named.", "Give host:port of at least one member of the cluster.");
        }

        var without = _without.Read(parsed, findings);
        foreach (var both in without.Intersect(nodes))
        {
            findings.Invalid(
                "--without", $"{both} is also given in --nodes.", "Remove the member from one of the two options.");
        }

        return new ClusterTarget(
            nodes, without, _access.Read(parsed, findings), _timeout.ReadDuration(parsed, findings));
    }
}

/// <summary>A cluster, and the credentials for it.</summary>
/// <param name="Nodes">Some or all of its members.</param>
/// <param name="Without">Members that are down for good.</param>
/// <param name="Timeout">The limit for the whole command; null for the command's default.</param>
internal sealed record ClusterTarget(
    ImmutableArray<ServerAddress> Nodes, ImmutableArray<ServerAddress> Without, ClusterAccess Access,
    TimeSpan? Timeout);
