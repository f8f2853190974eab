using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Gives one run exclusive access to a cluster, because two runs that change it at once can lose keys. A run first
/// names its connection to every member (CLIENT SETNAME), and then checks every member for connections of other runs
/// (<c>CLIENT LIST</c>). So at least one of two simultaneous runs sees the other, and does nothing. When a lost
/// connection is reopened, all connections are named and checked again before anything is sent. Servers forget a name
/// when its connection closes, so a killed run needs no cleanup.
/// </summary>
internal sealed class MigrationLock : INodes
{
    private const string Prefix = HoldingClients.RunPrefix;
    private static readonly TimeSpan s_leaveTimeout = TimeSpan.FromSeconds(2);
    private readonly INodes _nodes;
    private readonly MoveOptions _options;
    private readonly Action<string>? _report;
    private readonly ConcurrentDictionary<(string Member, long Number), bool> _admitted = new();
    private readonly CommitGate _admissionGate = new();
    private readonly string _name;
    private readonly Random _random;
    private bool _hasReportedMissingCheck;

    /// <param name="where">The cluster, for messages.</param>
    /// <param name="members">All members of the cluster.</param>
    /// <param name="options">The name of this run, and how long to wait for others.</param>
    /// <param name="report">Reports waiting and checks that aren't possible.</param>
    public MigrationLock(
        INodes nodes, string where, IEnumerable<Member> members, MoveOptions? options, Action<string>? report)
    {
        _nodes = nodes;
        Where = where;
        Members = [.. members];
        _report = report;
        _options = options ?? new MoveOptions();
        var id = _options.RunId ?? Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));
        _name = Prefix + id;
        _random = new Random(id.Aggregate(17, (sum, c) => unchecked(sum * 31 + c)));
    }

    public TimeProvider Time => _nodes.Time;

    public ClusterAccess Access => _nodes.Access;

    /// <summary>The cluster, for messages.</summary>
    public string Where { get; set; }

    /// <summary>All members of the cluster.</summary>
    public ImmutableArray<Member> Members { get; set; }

    /// <summary>Whether this run has exclusive access.</summary>
    public bool IsHeld { get; private set; }

    /// <summary>Gets exclusive access.</summary>
    /// <exception cref="DiagnosticException">Another run holds the lock and doesn't finish soon.</exception>
    public async Task EnterAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait("another run to finish", _options.WaitForOthers, TimeSpan.Zero, Time);
        while (await FindOtherRunsAsync(Members, cancellationToken) is { IsEmpty: false } others)
        {
            // Two runs that have seen each other both step back, and try again at different times.
            await LeaveAsync();
            if (!wait.IsExpired)
            {
                _report?.Invoke($"another run is changing this cluster ({others[0]}): trying again soon");
                wait.Interval = TimeSpan.FromMilliseconds(_random.Next(200, 1500));
            }

            if (!await wait.TryPauseAsync(cancellationToken))
                throw Refusal(others);
        }
        IsHeld = true;
    }

    /// <summary>Gives up exclusive access by removing the names of the connections.</summary>
    public async Task LeaveAsync()
    {
        IsHeld = false;
        _admitted.Clear();
        using var deadline = new CancellationTokenSource(s_leaveTimeout, Time);
        await Task.WhenAll(Members.Select(member => _nodes.TryClearConnectionNameAsync(member, _name, deadline.Token)));
    }

    /// <inheritdoc/>
    /// <exception cref="DiagnosticException">A connection was lost, and another run has started since.</exception>
    public async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        // Before a run has taken the lock, it only reads.
        if (!IsHeld)
            return await _nodes.SendAsync(member, commands, options, cancellationToken);
        var connection = await _nodes.SetConnectionNameAsync(member, _name, cancellationToken);
        if (!_admitted.ContainsKey((member.Name, connection.Number)))
            connection = await AdmitAsync(member, cancellationToken);
        return await _nodes.SendAsync(
            member, commands, options with { Connection = connection.Number }, cancellationToken);
    }

    public Task<NamedConnection> SetConnectionNameAsync(
        Member member, string name, CancellationToken cancellationToken) =>
        _nodes.SetConnectionNameAsync(member, name, cancellationToken);

    public Task ClearConnectionNameAsync(Member member, string name, CancellationToken cancellationToken) =>
        _nodes.ClearConnectionNameAsync(member, name, cancellationToken);

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        _nodes.GossipIpAsync(member, cancellationToken);

    /// <summary>
    /// Returns the member's connection. If the connection is new, all members are first checked for other runs.
    /// </summary>
    private async Task<NamedConnection> AdmitAsync(Member member, CancellationToken cancellationToken)
    {
        await _admissionGate.EnterAsync();
        try
        {
            while (true)
            {
                var connection = await _nodes.SetConnectionNameAsync(member, _name, cancellationToken);
                if (_admitted.ContainsKey((member.Name, connection.Number)))
                    return connection;
                var members = Members.Any(other => other.Name == member.Name) ? Members : Members.Add(member);
                if (await FindOtherRunsAsync(members, cancellationToken) is { IsEmpty: false } others)
                    throw Refusal(others);
            }
        }
        finally
        {
            _admissionGate.Leave();
        }
    }

    /// <summary>
    /// Names the connection to each reachable member, then checks those members for other runs. If there is no other
    /// run, the connections are admitted and the result is empty.
    /// </summary>
    private async Task<ImmutableArray<OtherRun>> FindOtherRunsAsync(
        ImmutableArray<Member> members, CancellationToken cancellationToken)
    {
        var named = await SkipUnreachableAsync(members.Select(NameConnectionAsync));
        var answers = await SkipUnreachableAsync(named.Select(AddOthersAsync));
        ImmutableArray<OtherRun> others = [.. answers.SelectMany(check => check.Others)];
        if (!others.IsEmpty)
            return others;
        foreach (var check in answers)
            _admitted[(check.Member.Name, check.Connection.Number)] = true;
        return others;

        async Task<MemberConnections> NameConnectionAsync(Member member) =>
            new(member, await _nodes.SetConnectionNameAsync(member, _name, cancellationToken), []);

        async Task<MemberConnections> AddOthersAsync(MemberConnections check) =>
            check with { Others = await ListOtherRunsAsync(check.Member, check.Connection, cancellationToken) };
    }

    private async Task<OtherRun[]> ListOtherRunsAsync(
        Member member, NamedConnection connection, CancellationToken cancellationToken)
    {
        if (connection.Name != _name)
            return [new OtherRun(member, new("…", "of this process", connection.Name, "0"))];
        var sameConnection = new SendOptions(Connection: connection.Number);
        var replies = await _nodes.SendAsync(
            member, [RespCommand.Create("CLIENT", "LIST"), RespCommand.Create("CLIENT", "ID")], sameConnection,
            cancellationToken);
        if (replies[0].IsError || connection.Refusal is not null)
            ReportMissingCheck(member, connection.Refusal ?? replies[0].Text);
        if (replies[0].IsError)
            return [];
        var clients = NamedClient.Read(replies[0].Text, Prefix, Access);
        if (!replies[1].IsError)
        {
            var currentId = replies[1].Integer.ToString(CultureInfo.InvariantCulture);
            var former = clients.Where(client => client.Name == _name && client.Id != currentId);
            await CloseFormerConnectionsAsync(member, [.. former], sameConnection, cancellationToken);
        }
        return [.. clients.Where(client => client.Name != _name).Select(client => new OtherRun(member, client))];
    }

    /// <summary>
    /// Closes this run's earlier connections. The server may still receive outdated commands that were sent over them:
    /// a late SETSLOT would take a slot from its present owner.
    /// </summary>
    private async Task CloseFormerConnectionsAsync(
        Member member, ImmutableArray<NamedClient> former, SendOptions sameConnection,
        CancellationToken cancellationToken)
    {
        if (former.IsEmpty)
            return;
        var replies = await _nodes.SendAsync(
            member, [.. former.Select(client => RespCommand.Create("CLIENT", "KILL", "ID", client.Id))], sameConnection,
            cancellationToken);
        var error = replies.FirstOrDefault(reply => reply.IsError);
        if (!error.IsError)
            return;
        throw new RedisConnectionException(ConnectionFailure.Closed,
            $"{member.Name} still has a former connection of this run, and refuses to close it ({error.Text})");
    }

    /// <summary>Reports once that the ACL forbids naming connections or listing others.</summary>
    private void ReportMissingCheck(Member member, string error)
    {
        if (_hasReportedMissingCheck)
            return;
        _hasReportedMissingCheck = true;
        _report?.Invoke($"can't check whether another run is changing this cluster: {member.Name} reports {error}. "
            + "Allow +client|setname and +client|list for the configured user");
    }

    private static async Task<List<MemberConnections>> SkipUnreachableAsync(
        IEnumerable<Task<MemberConnections>> checks) =>
        [.. (await Task.WhenAll(checks.Select(TryAsync))).OfType<MemberConnections>()];

    private static async Task<MemberConnections?> TryAsync(Task<MemberConnections> check)
    {
        try
        {
            return await check;
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            // The connection to this member is named and checked before the next command is sent to it.
            return null;
        }
    }

    private DiagnosticException Refusal(ImmutableArray<OtherRun> others) => new(ServerErrors.AnotherRun.At(
        Where,
        $"Another run is changing this cluster: {Amounts.Clauses(others.Select(other => $"{other}"), maxNamed: 3)}.",
        remedy: "Wait until the other run has finished, or stop it, and run the command again. If its process or "
            + "network died, the server keeps the connection until tcp-keepalive ends it: "
            + $"{others.MaxBy(other => other.Idle)!.Kill} closes it at once."));

    /// <summary>This run's connection to a member, and the connections of other runs to that member.</summary>
    private sealed record MemberConnections(Member Member, NamedConnection Connection, OtherRun[] Others);

    /// <summary>A connection of another run.</summary>
    private sealed record OtherRun(Member Member, NamedClient Client)
    {
        public int Idle => int.TryParse(Client.Idle, out var idle) ? idle : 0;

        public string Kill => $"CLIENT KILL ID {Client.Id} at {Member.Name}";

        public override string ToString() =>
            $"client {Client.Address} at {Member.Name} ({Client.Name}, idle for {Client.Idle} s)";
    }
}
