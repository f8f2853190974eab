using System.Collections.Immutable;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// The elections and transactions of ZooKeeper servers. Each server only knows its own list of servers, so nothing here
/// prevents two leaders. A transaction reaches all servers that follow its leader at once.
/// </summary>
internal sealed class ZookeeperQuorum(World world)
{
    public List<ZookeeperMember> Members { get; } = [];

    /// <summary>Each server without a leader joins one, or takes part in an election.</summary>
    public void Tick()
    {
        foreach (var server in Members.Where(IsLooking))
        {
            if (world.OneIn(3))
                continue;

            var listed = Members.FindAll(other => other.IsStarted && Lists(server.Configuration, other));
            if (listed.Select(other => other.Leader).FirstOrDefault(leader => MayFollow(server, leader)) is { } leader)
                Follow(server, leader);
            else
                Elect(server, listed.FindAll(IsLooking));
        }
    }

    /// <summary>Commits new keys or a new list. It needs a majority of the old voters and of the new ones.</summary>
    public bool TryCommit(
        ZookeeperMember leader, ImmutableSortedDictionary<string, int> keys, ZookeeperConfiguration configuration)
    {
        var followers = FollowersOf(leader);
        if (!IsMajority(followers, leader.Configuration) || !IsMajority(followers, configuration))
            return false;

        var data = new Tree(leader.Data!.Zxid + 1, keys);
        if (configuration != leader.Configuration)
            configuration = configuration with { Version = data.Zxid };
        followers.ForEach(follower => follower.Store(leader.Epoch, data, configuration));
        DeposeWeakLeaders();
        return true;
    }

    /// <summary>A leader without a vote or without a majority gives up, and its followers look for another.</summary>
    public void DeposeWeakLeaders()
    {
        foreach (var leader in Members.Select(server => server.Leader).OfType<ZookeeperMember>())
        {
            var followers = FollowersOf(leader);
            if (leader.Leader != leader || !leader.Votes || !IsMajority(followers, leader.Configuration))
                followers.ForEach(follower => follower.Leader = null);
        }
    }

    private static bool IsLooking(ZookeeperMember server) => server is { IsStarted: true, Leader: null };

    private static bool Lists(ZookeeperConfiguration configuration, ZookeeperMember server) =>
        configuration.Servers.Any(listed => listed.Id == server.Id);

    private static bool IsMajority(List<ZookeeperMember> servers, ZookeeperConfiguration configuration) =>
        2 * servers.Count(server => configuration.Voters.Contains(server.Server)) > configuration.Voters.Count();

    private static bool MayFollow(ZookeeperMember server, ZookeeperMember? leader) => server.Epoch <= leader?.Epoch;

    private static void Follow(ZookeeperMember server, ZookeeperMember leader)
    {
        server.Store(leader.Epoch, leader.Data!, leader.Configuration);
        server.Leader = leader;
    }

    private List<ZookeeperMember> FollowersOf(ZookeeperMember leader) =>
        Members.FindAll(server => server.Leader == leader);

    /// <param name="looking">The servers in its list that have no leader, including itself.</param>
    private void Elect(ZookeeperMember server, List<ZookeeperMember> looking)
    {
        // Each vote carries the sender's list, and a server that receives a newer list begins again with that list.
        var newest = looking.Append(server).MaxBy(other => other.Configuration.Version)!.Configuration;
        if (newest.Version > server.Configuration.Version)
        {
            server.Reconfigure(newest);
            return;
        }

        var configuration = server.Configuration;
        var voters = looking.FindAll(other => other.Data is not null && configuration.Voters.Contains(other.Server));
        if (!voters.Contains(server) || !IsMajority(voters, configuration))
            return;

        var winner = voters.MaxBy(voter => (voter.Epoch, voter.Data!.Zxid, voter.Id))!;
        if (Members.Find(other => other.Leader == other) is { } other)
            world.Fail($"there are two leaders: {other.Name} and {winner.Name}");

        var epoch = voters.Max(voter => voter.Epoch) + 1;
        if (configuration.Version == 0)
            configuration = configuration with { Version = Tree.FirstZxid(epoch) };
        world.Log($"{winner.Host} leads {configuration.Voters.Count()} voters in the epoch {epoch}");
        winner.Store(epoch, winner.Data! with { Zxid = Tree.FirstZxid(epoch) }, configuration);
        voters.ForEach(voter => Follow(voter, winner));
    }
}
