using System.Globalization;
using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Starts a Sentinel, and executes the decisions of <see cref="SentinelPlanner"/>.</summary>
internal sealed class SentinelSupervisor : RedisSupervisor
{
    private const string Unreachable = "the Sentinel doesn't answer";

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>A link counts as steady once it has worked for this long. Replicas reconnect in that time.</summary>
    private static readonly TimeSpan s_steadyTime = TimeSpan.FromSeconds(5);

    private readonly SetPeers _peers;
    private readonly ReportReader _reader;
    private State _state;

    /// <summary>The master that the Sentinel has last missed for several pings; null if it has missed none.</summary>
    private Interruption? _interruption;

    public SentinelSupervisor(Pod pod) : base(pod, ServerKind.Sentinel)
    {
        _reader = new ReportReader(pod.Host, Server.SendManyAsync);
        _peers = new SetPeers(Files, AnswerPeerAsync, Wake);
        _state = new(new AgentStatus(Files.IsServerRunning, "the agent has just started"));
    }

    public override AgentStatus Status => _state.Status;

    private string MasterName => Pod.Variable(PodLayout.MasterName);

    public override async Task RunAsync() =>
        await await Task.WhenAny(Pod.ServePeersAsync(_peers.AnswerAsync), base.RunAsync());

    /// <summary>Tells the agent of a twemproxy the address of a member, because Sentinels only tell names.</summary>
    public override Task<HttpReply>? RespondAsync(string path, CancellationToken cancellationToken)
    {
        if (!path.StartsWith(PodLayout.AddressPath, StringComparison.Ordinal))
            return null;
        var address = _peers.FindAddress(path[PodLayout.AddressPath.Length..]);
        var code = address is null ? HttpStatusCode.NotFound : HttpStatusCode.OK;
        return Task.FromResult(new HttpReply(code, $"{address}"));
    }

    protected override async Task<HealthReport> CheckHealthAsync()
    {
        var report = await base.CheckHealthAsync();
        // The file doesn't exist until the first start of the Sentinel, and the pod isn't ready until then.
        if (Pod.Files.Read(Pod.PathOf(PodLayout.SentinelConfig)) is not { } current)
            return report;

        var renamed = SentinelConfiguration.RenamedCommands(Files.Config, current);
        return renamed.Count == 0 ? report : report with { RenamedCommands = string.Join(", ", renamed) };
    }

    protected override async Task<TimeSpan> StepAsync()
    {
        switch (await Server.ObserveAsync())
        {
            case ServerObservation.Answering:
                var self = await ReportAsync();
                var interval = self is null ? Wait("it monitors no master") : await InformAsync(self);
                // The reload comes last, because Redis may refuse an ACL user at every step, which must not block the
                // work above.
                await ReloadAsync();
                return interval;
            case ServerObservation.Absent:
                return await StartAsync();
            case ServerObservation.Closed:
                return WaitingInterval;
            case ServerObservation.Unreachable unreachable when unreachable.For >= ServerPlanner.DefaultHangTimeout:
                Restart(Unreachable);
                return WaitingInterval;
            case ServerObservation.Refusing refusing:
                return Wait($"the Sentinel answers {refusing.Error}");
            default:
                return Wait(Unreachable);
        }
    }

    /// <summary>
    /// Starts the Sentinel with a new configuration each time, so that it never monitors an old master.
    /// </summary>
    private async Task<TimeSpan> StartAsync()
    {
        // Other Sentinels would count this Sentinel, and need more votes for a failover.
        if (!Pod.ReadMountedList(PodLayout.Sentinels).Contains(Pod.Host))
            return Wait("this pod isn't declared, so no Sentinel starts");

        var term = SentinelPlanner.ToMonitor(await _peers.QueryAsync(new(Pod.Host)));
        if (term == Term.None)
            return Wait("no master is known yet");

        // The Sentinel starts when the gate is closed again, at the end of this method.
        using var gate = Pod.Processes.OpenGate();
        if (gate is null)
            return Wait("no Sentinel runs") / 4;

        if (Files.State.Process is not null)
            Pod.Log.Write(EventNames.ServerEnd, "the Sentinel's process has ended, and starts again");
        var configuration = Files.Configure(Files.State.ForNextProcess());
        var path = Pod.PathOf(PodLayout.SentinelConfig);
        var previousConfig = Pod.Files.Read(path) ?? "";
        Files.WriteTlsFiles(configuration);
        Pod.Files.Write(path, SentinelConfiguration.Render(configuration, CreateId(), term, previousConfig));
        Files.Save(configuration.State with { LastSentSettings = configuration.DesiredSettings });
        _state = _state with { Announced = null, IsSettled = false };
        Pod.Log.Write("start", $"{term.Master} is the master in term {term.Number}");
        return WaitingInterval;
    }

    /// <summary>The id is the same after each restart, so other Sentinels don't count this Sentinel twice.</summary>
    private string CreateId()
    {
        var ordinal = int.Parse(Pod.Name.Split('-')[^1], CultureInfo.InvariantCulture);
        return $"{Pod.Variable(PodLayout.SentinelId)}{ordinal:x8}";
    }

    /// <summary>Tells the Sentinel what the agents know about the master and about other Sentinels.</summary>
    private async Task<TimeSpan> InformAsync(SentinelReport self)
    {
        var news = self with { SilenceMs = 0 };
        var hasNews = news != _state.Announced;
        if (!hasNews && _state.IsSettled && !_peers.IsQueryDue(SetPeers.SettledInterval))
            return ServingInterval;

        var set = await _peers.QueryAsync(new(Pod.Host) { Sentinel = self, HasNews = hasNews });
        var known = await _reader.ReadKnownAsync(MasterName);
        var decision = SentinelPlanner.Next(self, known.Sentinels, set, known.FalseReplica);
        _state = _state with { Announced = news, IsSettled = decision.Step == SentinelStep.Stay && !self.IsMasterDown };
        SetStatus($"{decision.Step}", isReady: true, decision.Reason);
        switch (decision.Step)
        {
            case SentinelStep.Tell:
                await SendHelloAsync(decision.Sender!, decision.Term!);
                return WaitingInterval;
            case SentinelStep.Reset:
                await Server.SendAsync("SENTINEL", "RESET", MasterName);
                return WaitingInterval;
            case SentinelStep.Restart:
                Restart(decision.Reason);
                return WaitingInterval;
            default:
                return ServingInterval;
        }
    }

    /// <summary>Sends the message by which Sentinels tell each other of themselves and of their master.</summary>
    private Task SendHelloAsync(SentinelAddress sender, Term term)
    {
        var port = Files.Access.InternalPort(PodLayout.ServerPort);
        return Server.SendAsync(
            "PUBLISH", "__sentinel__:hello",
            $"{sender.Host},{sender.Port},{sender.Id},{term.Number},{MasterName},{term.Master},{port},{term.Number}");
    }

    /// <summary>
    /// The agent also answers while its Sentinel doesn't run, so that the members know that they aren't cut off.
    /// </summary>
    private async Task<PeerMessage> AnswerPeerAsync() =>
        new(Pod.Host) { Sentinel = await Requests.TryAsync(ReportAsync) };

    private async Task<SentinelReport?> ReportAsync()
    {
        try
        {
            var port = Files.Access.InternalPort(PodLayout.SentinelPort);
            var report = await _reader.ReadSentinelAsync(MasterName, port).WaitAsync(s_answerTimeout, Pod.Time);
            return report is null ? null : WithInterruption(report);
        }
        catch (TimeoutException)
        {
            throw new IOException(Unreachable);
        }
    }

    private SentinelReport WithInterruption(SentinelReport report)
    {
        if (report.SilenceMs >= WriteFence.MinSilence.TotalMilliseconds)
            _interruption = new(report.Term.Master, Pod.Time.GetTimestamp());
        var wasInterrupted = _interruption is var (master, at) && master == report.Term.Master
            && Pod.Time.GetElapsedTime(at) < s_steadyTime;
        return report with { WasInterrupted = wasInterrupted };
    }

    private void Restart(string reason)
    {
        SetStatus("restart", isReady: false, reason);
        if (Files.IsServerRunning)
            Pod.Processes.Kill(Files.State.Process!.Id);
    }

    private TimeSpan Wait(string reason)
    {
        SetStatus("wait", isReady: false, reason);
        return ServingInterval;
    }

    private void SetStatus(string decision, bool isReady, string reason)
    {
        if (reason != _state.Status.Reason)
            Pod.Log.Write(decision, reason);
        _state = _state with { Status = new(isReady, reason) };
    }

    private sealed record Interruption(string Master, long At);

    private sealed record State(AgentStatus Status)
    {
        /// <summary>What the peers were last told; null before the first query.</summary>
        public SentinelReport? Announced { get; init; }

        /// <summary>Whether there was nothing to do, so that the peers needn't be queried often.</summary>
        public bool IsSettled { get; init; }
    }
}
