using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>Sends CLUSTER MEET to a member, with the addresses of other members.</summary>
internal sealed class MemberIntroducer(INodes nodes)
{
    private readonly ConcurrentDictionary<string, Task<string[]>> _addresses = new(StringComparer.Ordinal);

    public async Task MeetAsync(
        ObservedCluster observed, Member member, IEnumerable<Member> others, CancellationToken cancellationToken)
    {
        var addresses = await Task.WhenAll(others
            .Select(other => _addresses.GetOrAdd(other.Name, _ => AddressAsync(observed, other, cancellationToken))));
        var commands = addresses.Select(address => RespCommand.Create(["CLUSTER", "MEET", .. address])).ToList();
        await nodes.ExecuteAsync(member, commands, cancellationToken);
    }

    /// <summary>
    /// The address at which other members reach this member: IP, port and bus port. CLUSTER MEET accepts no names.
    /// </summary>
    private async Task<string[]> AddressAsync(
        ObservedCluster observed, Member member, CancellationToken cancellationToken)
    {
        var self = observed.ViewOf(member)?.Self ?? throw new InvalidOperationException("bug in RedisInfra: no view");
        var ip = member.GossipIp;
        if (ip is null)
        {
            var announced = await nodes.ExecuteAsync(member,
                [RespCommand.Create("CONFIG", "GET", "cluster-announce-ip")], cancellationToken);
            ip = announced[0].Items.Count > 1 ? announced[0].Items[1].Text : "";
        }
        if (ip.Length == 0)
        {
            ip = await nodes.GossipIpAsync(member, cancellationToken)
                ?? await ResolveAsync(member.Host, cancellationToken) ?? self.Ip;
        }
        if (ip.Length == 0)
            throw new IOException($"the IP of {member.Name}, which CLUSTER MEET needs, isn't known");
        return [ip, $"{self.Port}", $"{self.BusPort}"];
    }

    private static async Task<string?> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        try
        {
            var addresses = await Dns.GetHostAddressesAsync(host, cancellationToken);
            return addresses.OrderBy(address => address.AddressFamily == AddressFamily.InterNetwork ? 0 : 1)
                .FirstOrDefault()?.ToString();
        }
        catch (SocketException)
        {
            return null;
        }
    }
}
