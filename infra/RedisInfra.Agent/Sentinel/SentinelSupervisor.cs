using System.Globalization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Sentinel.Failover;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Starts a Sentinel, and does what <see cref="SentinelPlanner"/> decides.</summary>
internal sealed class SentinelSupervisor : RedisSupervisor
{
    private static readonly TimeSpan s_reportWithin = TimeSpan.FromMilliseconds(500);

    private readonly Peers _peers;
    private readonly ReportReader _reader;
    private AgentStatus _status;
    private SentinelReport? _told;
    private bool _isSettled;

    public SentinelSupervisor(Pod pod) : base(pod)
    {
        _reader = new ReportReader(pod.Host, Server.SendManyAsync);
        _peers = new Peers(pod, async message => message with { Sentinel = await ReportAsync() }, Wake);
        _status = new(Processes.Runs(pod.State.Process), "the agent has just started");
    }

    public override AgentStatus Status => _status;

    public override async Task RunAsync() => await await Task.WhenAny(_peers.ListenAsync(), base.RunAsync());

    protected override async Task<TimeSpan> StepAsync()
    {
        switch (await Server.LookAsync())
        {
            case ServerObservation.Answering:
                // First, because Redis may refuse a user again and again.
                var pause = await ReportAsync() is { } self ? await InformAsync(self) : Wait("it monitors no master");
                await ReloadAsync();
                return pause;
            case ServerObservation.Absent:
                return await StartAsync();
            case ServerObservation.Closed:
                return WhileWaiting;
            case ServerObservation.Silent silent when silent.For >= ServerPlanner.DefaultHangTimeout:
                Restart("the Sentinel doesn't answer");
                return WhileWaiting;
            case ServerObservation.Refusing refusing:
                return Wait($"the Sentinel answers {refusing.Error}");
            default:
                return Wait("the Sentinel doesn't answer");
        }
    }

    /// <summary>Its configuration is new at each start, so that it never monitors an old master.</summary>
    private async Task<TimeSpan> StartAsync()
    {
        var term = SentinelPlanner.ToMonitor(await _peers.AskAsync(new(Pod.Host, "")));
        if (term == Term.None)
            return Wait("no master is known yet");
        using var gate = Linux.OpenPipe(Pod.PathOf(PodLayout.Gate));
        if (gate is null)
            return Wait("no Sentinel runs") / 4;

        var path = Pod.PathOf(PodLayout.SentinelConfig);
        var number = int.Parse(Pod.Name[(Pod.Name.LastIndexOf('-') + 1)..], CultureInfo.InvariantCulture);
        var server = Pod.Configure(new ServerState(Pod.State.Password) { Certificates = Pod.State.Certificates });
        Pod.Write(server.TlsFiles);
        Pod.Write(path, SentinelConfiguration.Render(
            server, $"{Environment.GetEnvironmentVariable(PodLayout.SentinelId)}{number:x8}", term,
            File.Exists(path) ? File.ReadAllText(path) : ""));
        Pod.Save(server.State with { Given = server.Wanted });
        (_told, _isSettled) = (null, false);
        Log.Write("start", $"{term.Master} is the master in term {term.Number}");
        return WhileWaiting;
    }

    private async Task<TimeSpan> InformAsync(SentinelReport self)
    {
        if (self == _told && _isSettled && !_peers.AreDue(Peers.WhileSettled))
            return WhileServing;
        var set = await _peers.AskAsync(new(Pod.Host, "") { Sentinel = self, HasNews = self != _told });
        var decision = SentinelPlanner.Next(self, await _reader.KnownAsync(Pod.MasterName), set);
        (_told, _isSettled) = (self, decision.Step == SentinelStep.Stay && !self.IsMasterDown);
        Report($"{decision.Step}", isReady: true, decision.Reason);
        switch (decision)
        {
            case { Step: SentinelStep.Tell, Sender: { } sender, Term: var (epoch, master, _) }:
                var port = Pod.Access.InternalPort(PodLayout.ServerPort);
                await Server.SendAsync(
                    "PUBLISH", "__sentinel__:hello",
                    $"{sender.Host},{sender.Port},{sender.Id},{epoch},{Pod.MasterName},{master},{port},{epoch}");
                return WhileWaiting;
            case { Step: SentinelStep.Reset }:
                await Server.SendAsync("SENTINEL", "RESET", Pod.MasterName);
                return WhileWaiting;
            case { Step: SentinelStep.Restart }:
                Restart(decision.Reason);
                return WhileWaiting;
            default:
                return WhileServing;
        }
    }

    private async Task<SentinelReport?> ReportAsync()
    {
        try
        {
            return await _reader.SentinelAsync(Pod.MasterName, Pod.Access.InternalPort(PodLayout.SentinelPort))
                .WaitAsync(s_reportWithin);
        }
        catch (TimeoutException)
        {
            throw new IOException("the Sentinel doesn't answer");
        }
    }

    private void Restart(string reason)
    {
        Report("restart", isReady: false, reason);
        if (Processes.Runs(Pod.State.Process))
            Linux.Kill(Pod.State.Process!.Id);
    }

    private TimeSpan Wait(string reason)
    {
        Report("wait", isReady: false, reason);
        return WhileServing;
    }

    private void Report(string decision, bool isReady, string reason)
    {
        if (reason != _status.Reason)
            Log.Write(decision, reason);
        _status = new(isReady, reason);
    }
}
