using System.Globalization;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Security.Planning;
using RedisInfra.Agent.Zookeeper.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Zookeeper;

/// <summary>Starts a ZooKeeper server as <see cref="JoinPlanner"/> decides, and watches it.</summary>
internal sealed class ZookeeperSupervisor(Pod pod, TimeSpan hangTimeout) : Supervisor(pod)
{
    private const string Starting = "the server starts";
    private const string NotReadYet = "the agent hasn't read them yet";

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_gateTimeout = TimeSpan.FromSeconds(10);

    private readonly ZookeeperFiles _files = new(pod);
    private readonly VolumeMeter _volumes = new(pod, new ZookeeperFiles(pod).Volumes);
    private readonly PeerDirectory _directory = new(pod, listsUnconfirmed: true);
    private readonly Silence _silence = new(pod.Time);
    private Task _greeting = Task.CompletedTask;

    private State _state = new(new AgentStatus(false, "the agent has just started"), pod.Time.GetTimestamp())
    {
        Certificates = StateFile.Read<CertificateRotation>(pod),
        CheckObstacle = NotReadYet,
    };

    public override AgentStatus Status => _state.Status with
    {
        Damage = _state.Damage,
        ReadableZxid = _state.ReadableZxid,
        CheckObstacle = _state.CheckObstacle,
        FailedToLoad = _state.FailedToLoad,
    };

    /// <summary>Only read when a server starts: a test pod has no ordinal, and starts no server.</summary>
    private int Ordinal => int.Parse(Pod.Name.Split('-')[^1], CultureInfo.InvariantCulture);

    public override async Task RunAsync() =>
        await await Task.WhenAny(Pod.ServePeersAsync(AnswerPeerAsync), base.RunAsync());

    public override Task<AgentReply> AnswerAsync(AgentCall call) =>
        call is AgentCall.Repair repair ? ChangeAsync(() => RepairAsync(repair.Discard)) : base.AnswerAsync(call);

    protected override Task<HealthReport> CheckHealthAsync() =>
        _volumes.ReportAsync(report => report with { FoldersSetAside = _files.ListFoldersSetAside() });

    protected override Task<TimeSpan> StepAsync() => Pod.Processes.HasScriptAtGate() ? StartAsync() : WatchAsync();

    /// <summary>
    /// Tells another agent what the volumes hold. The server itself can't say that as long as it has no leader.
    /// </summary>
    private Task<PeerMessage> AnswerPeerAsync(PeerMessage question)
    {
        _directory.Learn(question);
        var state = _state;
        var saved = _files.Read(Ordinal + 1) with
        {
            Damage = state.Damage,
            ReadableZxid = state.ReadableZxid,
            FailedToLoad = state.FailedToLoad,
        };
        return Task.FromResult(new PeerMessage(Pod.Host) { Zookeeper = saved });
    }

    /// <summary>
    /// Queries the peers that haven't answered at their present address, in the background. They may have missed this
    /// pod's address, or have a new address themselves.
    /// </summary>
    private void GreetUnconfirmedPeers()
    {
        if (!_greeting.IsCompleted)
            return;
        var hosts = OtherHosts(_files.DeclaredSize).FindAll(host => _directory.FindConfirmed(host) is null);
        if (hosts.Count > 0)
            _greeting = QueryAllAsync(hosts, QueryAgentAsync);
    }

    private async Task<TimeSpan> WatchAsync()
    {
        var answer = await Requests.TryAsync(Pod.Time, s_answerTimeout, QueryOwnServerAsync);
        _state = _state with { FilesBeforeStart = null };
        if (answer is null)
            _silence.Continue(QueryOwnServerAsync);
        else
            _silence.End();
        var hasLoaded = answer is not (null or "" or Starting);
        if (hasLoaded)
            _state = _state with { CheckObstacle = null, IsLoading = false, FailedToLoad = false };
        var mode = answer?.Split('\n').FirstOrDefault(line => line.StartsWith("Mode: ", StringComparison.Ordinal));
        if (hasLoaded)
            Pod.Events.NoteRole(RoleIn(mode));
        if (mode is not null)
            SetStatus("serve", isReady: true, mode);
        else
            SetStatus("wait", isReady: false, answer?.Trim() ?? "the server doesn't answer");

        if (_silence.Duration >= hangTimeout)
        {
            SetStatus("kill", isReady: false, "the server hangs, and all acknowledged writes are safe on its disk");
            foreach (var id in _files.FindServers())
                Pod.Processes.Kill(id);
            _silence.End();
        }

        UpdateCertificates();
        // A test pod has no ordinal, and no list of servers.
        if (Pod.Files.Exists(Pod.PathOf($"{PodLayout.SetFolder}/{PodLayout.Servers}")))
            GreetUnconfirmedPeers();
        return mode is null ? BackOff(_state.StartedAt) : 2 * ServingInterval;
    }

    private static RoleChange RoleIn(string? mode) => mode?.Trim() switch
    {
        null => RoleChange.To(ServingRole.None, "the server has lost its quorum, and waits for an election"),
        "Mode: leader" or "Mode: standalone" => RoleChange.To(ServingRole.Master, "the server was elected as leader"),
        _ => RoleChange.To(ServingRole.Replica, "the server follows the leader now"),
    };

    private async Task<string?> QueryOwnServerAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await QueryServerAsync($"{Pod.Address ?? IPAddress.Loopback}", "srvr", cancellationToken);
        }
        catch (SocketException refusal) when (refusal.SocketErrorCode == SocketError.ConnectionRefused)
        {
            // The server opens its port when it has loaded its files. Until then it must not be killed.
            return Starting;
        }
    }

    private async Task<TimeSpan> StartAsync()
    {
        Pod.Events.NoteRole(RoleChange.Ended(Pod.IsLeaving));
        _state = _state with { Status = _state.Status with { IsReady = false } };
        _silence.End();
        var input = await ObserveAsync(_state.FilesBeforeStart ?? CheckFiles().Saved);
        var decision = JoinPlanner.Next(input);
        _state = _state with { IsAhead = decision.IsAhead, Damage = decision.Damage };
        var reason = decision is { Starts: false, IsAhead: false, Damage: { } damage }
            ? $"the server can't start: {damage}, and {decision.Reason}. Run: redisinfra repair data"
            : decision.Reason;
        SetStatus(decision.Starts ? "start" : "wait", isReady: false, reason);
        if (!decision.Starts)
            return ServingInterval;

        UpdateCertificates();
        // If files were only set aside in part, the next step has to see that.
        if (decision.SetsDataAside)
            _state = _state with { FilesBeforeStart = null };
        _files.Prepare(input.OwnState.Id, decision);
        _state = _state with { FilesBeforeStart = null, Damage = null, StartedAt = Pod.Time.GetTimestamp() };
        Pod.Processes.SendToGate("start");
        _state = _state with { IsLoading = true };
        // The files belong to the server from now on, so no step may begin before the script has left the gate.
        var wait = new Wait("the script to leave the gate", s_gateTimeout, Pod.CheckInterval, Pod.Time);
        await wait.TryUntilAsync(() => !Pod.Processes.HasScriptAtGate(), CancellationToken.None);
        return ServingInterval;
    }

    /// <summary>
    /// Reads the files before every start, because ZooKeeper starts with some kinds of damage, and then lacks writes.
    /// </summary>
    private (SavedState Saved, FileDamage? Damage) CheckFiles()
    {
        _state = _state with { FilesBeforeStart = null, CheckObstacle = _state.CheckObstacle ?? NotReadYet };
        try
        {
            _files.KeepPair();
            var damage = _files.FindDamage();
            var saved = _files.Read(Ordinal + 1);
            if (damage is not null)
                saved = saved with { Damage = damage.Text, Epoch = damage.Epoch };
            _state = _state with
            {
                FilesBeforeStart = saved,
                Damage = damage?.Text ?? _state.Damage,
                LastZxid = damage?.LastZxid,
                CheckObstacle = null,
                FailedToLoad = _state.IsLoading && damage is null,
            };
            return (saved, damage);
        }
        catch (Exception exception) when (IsExpected(exception))
        {
            _state = _state with { CheckObstacle = exception.Message };
            SetStatus("wait", isReady: false, $"its files can't be checked: {exception.Message}");
            throw;
        }
    }

    /// <summary>Repairs or discards the files for the user. No server runs while damage is known.</summary>
    private async Task<AgentReply> RepairAsync(bool discard)
    {
        if (_state.Damage is not { } knownDamage)
        {
            var isIntact = _state is { CheckObstacle: null, FailedToLoad: false };
            var outcome = isIntact ? AgentOutcome.Done : AgentOutcome.Refused;
            return new(outcome, "no damage is known, so nothing was changed");
        }

        // Somebody may have replaced the files since they were checked.
        var (saved, damage) = CheckFiles();
        var input = await ObserveAsync(saved);
        if (JoinPlanner.Next(input) is { Starts: true } or { Damage: null })
            return new(AgentOutcome.Done, "the server needs no repair any more, so nothing was changed");
        if (!discard && DamagePlanner.HealsByItself(input, damage))
            return new(AgentOutcome.Done, "needs no repair: it copies the data when the intact servers have a leader");
        if (!discard && DamagePlanner.RefuseRepair(input, damage, Pod.Name) is { } refusal)
            return new(AgentOutcome.Refused, $"nothing was changed: {refusal}");

        _state = _state with { FilesBeforeStart = null };
        if (!discard)
        {
            _files.Repair(damage!, new ZookeeperServer(saved.Id, HostOf(Ordinal)));
            return FinishRepair($"repaired. The damaged files are in {_files.ListFoldersSetAside()}");
        }

        _files.SetDamagedFilesAside(knownDamage);
        return FinishRepair(
            $"discarded. The damaged files are in {_files.ListFoldersSetAside()}. The server copies the data when the "
            + Docs.Link("others have a leader. If they can't elect one, see docs/runbooks/volumes.md#lost-volumes"));
    }

    private AgentReply FinishRepair(string outcome)
    {
        _state = _state with { Damage = null, IsAhead = false, IsLoading = false };
        Pod.Log.Write("repair", outcome);
        return new(AgentOutcome.Done, outcome);
    }

    private async Task<JoinInput> ObserveAsync(SavedState own)
    {
        var declared = _files.DeclaredSize;
        var others = OtherHosts(declared);
        // The agents come first, because their answers confirm the addresses of the servers.
        var peers = await QueryAllAsync(others, QueryAgentAsync);
        var configurations = QueryAllAsync(others, (host, deadline) => QueryPeerServerAsync(host, "conf", deadline));
        var statuses = QueryAllAsync(others, (host, deadline) => QueryPeerServerAsync(host, "srvr", deadline));
        return new JoinInput(own, HostOf(Ordinal), declared)
        {
            Configurations = await configurations,
            Statuses = await statuses,
            Peers = peers,
            FormedSize = _files.FormedSize,
            WasAhead = _state.IsAhead,
            DamagedCopies = _files.DamagedCopies,
            HasRoomForCopy = _files.HasRoomForCopy,
        };
    }

    private List<string> OtherHosts(int size) => [.. Enumerable.Range(0, size).Except([Ordinal]).Select(HostOf)];

    private string HostOf(int ordinal)
    {
        var statefulSet = Pod.Name[..Pod.Name.LastIndexOf('-')];
        return Pod.Host.Replace($"{Pod.Name}.", $"{statefulSet}-{ordinal}.");
    }

    /// <summary>Sends one of ZooKeeper's four-letter commands.</summary>
    private async Task<string?> QueryServerAsync(string host, string command, CancellationToken cancellationToken) =>
        await Pod.Network.ExchangeAsync(new DnsEndPoint(host, ZookeeperServer.ClientPort), command, cancellationToken);

    /// <summary>A server doesn't say which pod it runs in, so an address that isn't confirmed isn't used.</summary>
    private Task<string?> QueryPeerServerAsync(string host, string command, CancellationToken cancellationToken) =>
        QueryServerAsync(_directory.FindConfirmed(host)?.ToString() ?? host, command, cancellationToken);

    private async Task<SavedState?> QueryAgentAsync(string host, CancellationToken cancellationToken)
    {
        var answer = await _directory.QueryAsync(host, QueryAddressAsync, cancellationToken);
        return answer?.Zookeeper;

        Task<PeerMessage?> QueryAddressAsync(IPAddress address) => Requests.TryAsync(() => Pod.QueryPeerAsync(
            new IPEndPoint(address, PodLayout.PeerPort), _directory.Question, cancellationToken));
    }

    /// <summary>Queries all hosts at the same time, and returns the answers that arrive in time.</summary>
    private async Task<T[]> QueryAllAsync<T>(List<string> hosts, Func<string, CancellationToken, Task<T?>> query)
        where T : class
    {
        var answers = await Task.WhenAll(
            hosts.Select(host => Requests.TryAsync(Pod.Time, s_answerTimeout, deadline => query(host, deadline))));
        return [.. answers.OfType<T>()];
    }

    /// <summary>Writes new certificates to the files that ZooKeeper reads again when they change.</summary>
    private void UpdateCertificates()
    {
        var access = Pod.Access;
        if (!access.Has("tls.crt"))
            return;
        var next = CertificateRotation.Next(_state.Certificates, access.Certificates, Pod.Time.GetUtcNow());
        if (next is null || next == _state.Certificates)
            return;

        var folder = Pod.PathOf(PodLayout.TlsFolder);
        Pod.Files.Write($"{folder}/trust.pem", next.Used.CaCertificate);
        Pod.Files.Write($"{folder}/server.pem", $"{next.Used.Key}\n{next.Used.Certificate}\n");
        StateFile.Write(Pod, next);
        if (_state.Certificates is not null)
            Pod.Log.Write("reload", "certificates have changed");
        _state = _state with { Certificates = next };
    }

    private void SetStatus(string decision, bool isReady, string reason)
    {
        if (reason != _state.Status.Reason)
            Pod.Log.Write(decision, reason);
        _state = _state with { Status = new(isReady, reason) };
    }

    /// <param name="Status">What probes are told.</param>
    /// <param name="StartedAt">The timestamp at which the server, or else the agent, was started.</param>
    private sealed record State(AgentStatus Status, long StartedAt)
    {
        public CertificateRotation? Certificates { get; init; }

        /// <summary>
        /// What the volumes held when the wait for the start began; null while the server runs. The volumes aren't read
        /// again, so that the server doesn't start while somebody copies the files of another server into them.
        /// </summary>
        public SavedState? FilesBeforeStart { get; init; }

        /// <inheritdoc cref="JoinDecision.IsAhead"/>
        public bool IsAhead { get; init; }

        /// <summary>The damage because of which the server waits; null if there is none.</summary>
        public string? Damage { get; init; }

        /// <summary>The <see cref="FileDamage.LastZxid"/> of the last check; null if it found no damage.</summary>
        public long? LastZxid { get; init; }

        /// <inheritdoc cref="AgentStatus.ReadableZxid"/>
        public long? ReadableZxid => Damage is null ? null : LastZxid;

        /// <inheritdoc cref="AgentStatus.CheckObstacle"/>
        public string? CheckObstacle { get; init; }

        /// <summary>Whether the server that was started last hasn't answered yet.</summary>
        public bool IsLoading { get; init; }

        /// <inheritdoc cref="AgentStatus.FailedToLoad"/>
        public bool FailedToLoad { get; init; }
    }
}
