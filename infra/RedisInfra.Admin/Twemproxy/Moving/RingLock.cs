using System.Collections.Immutable;
using System.Security.Cryptography;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Gives one run exclusive access to the servers, with one named connection to each. A lost connection isn't reopened,
/// because commands that were sent over it may still arrive. So the run ends, and the next run waits until the server
/// has closed that connection. Two simultaneous runs see each other, because each first names its connections and then
/// checks for other runs.
/// </summary>
internal sealed class RingLock(INodes nodes, ImmutableArray<Member> members, RingMoveOptions options) : INodes
{
    private const string Prefix = "redisinfra-ring:";
    private static readonly TimeSpan s_leaveTimeout = TimeSpan.FromSeconds(2);
    private readonly Dictionary<string, long> _connections = [];

    /// <summary>The name of all connections of this run.</summary>
    public string Name { get; } = Prefix + Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));

    public TimeProvider Time => nodes.Time;

    public ClusterAccess Access => nodes.Access;

    public Task<RespValue[]> SendAsync(Member member, IReadOnlyList<RespCommand> commands, SendOptions options,
        CancellationToken cancellationToken) => nodes.SendAsync(member, commands, options with
        {
            Timeout = options.Timeout ?? RingCommands.ReplyTimeout,
            Connection = _connections[member.Name],
        }, cancellationToken);

    public Task<NamedConnection> SetConnectionNameAsync(
        Member member, string name, CancellationToken cancellationToken) =>
        nodes.SetConnectionNameAsync(member, name, cancellationToken);

    public Task ClearConnectionNameAsync(Member member, string name, CancellationToken cancellationToken) =>
        nodes.ClearConnectionNameAsync(member, name, cancellationToken);

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        nodes.GossipIpAsync(member, cancellationToken);

    /// <exception cref="DiagnosticException">Another run uses these servers and doesn't finish soon.</exception>
    public async Task EnterAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait("another run to finish", options.WaitForOthers, TimeSpan.Zero, Time);
        while (true)
        {
            foreach (var member in members)
            {
                var named = await nodes.SetConnectionNameAsync(member, Name, cancellationToken);
                if (named.Refusal is { } refusal)
                    throw new RedisErrorException("CLIENT SETNAME", refusal);
                _connections[member.Name] = named.Number;
            }
            var others = await FindOtherRunsAsync(cancellationToken);
            if (others.Count == 0)
                return;
            await LeaveAsync();
            if (!wait.IsExpired)
                options.Report?.Invoke($"another run is active at {others[0].Member.Name}: trying again soon");
            // Two runs that have seen each other must try again at different times.
            wait.Interval = TimeSpan.FromMilliseconds(RandomNumberGenerator.GetInt32(200, 1500));
            if (!await wait.TryPauseAsync(cancellationToken))
                throw Refusal(others);
        }
    }

    /// <summary>Gives up exclusive access.</summary>
    public async Task LeaveAsync()
    {
        using var deadline = new CancellationTokenSource(s_leaveTimeout, Time);
        await Task.WhenAll(members.Select(member => nodes.TryClearConnectionNameAsync(member, Name, deadline.Token)));
    }

    private async Task<List<(Member Member, NamedClient Client)>> FindOtherRunsAsync(
        CancellationToken cancellationToken)
    {
        var others = new List<(Member, NamedClient)>();
        foreach (var member in members)
        {
            var replies = await this.ExecuteAsync(member, [RingCommands.Clients], cancellationToken);
            others.AddRange(NamedClient.Read(replies[0].Text, Prefix, Access).Where(client => client.Name != Name)
                .Select(client => (member, client)));
        }
        return others;
    }

    private static DiagnosticException Refusal(List<(Member Member, NamedClient Client)> others)
    {
        var (member, client) = others[0];
        return new(ServerErrors.AnotherRun.At(
            "servers " + Amounts.List(others.Select(other => other.Member.Name).Distinct()),
            $"Another run is moving keys on these servers (client {client.Address}, {client.Name}).",
            remedy: "Wait until the other run has finished, or stop it, and run up again. If its process or network "
                + $"died, CLIENT KILL ID {client.Id} at {member.Name} closes its connection."));
    }
}
