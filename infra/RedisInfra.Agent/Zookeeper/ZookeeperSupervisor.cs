using System.Globalization;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Tls;
using RedisInfra.Model.Zookeeper.Members;

namespace RedisInfra.Agent;

/// <summary>Starts a ZooKeeper server as <see cref="JoinPlanner"/> decides, and watches it.</summary>
internal sealed class ZookeeperSupervisor(TimeSpan hangTimeout) : Supervisor
{
    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_readsGateWithin = TimeSpan.FromSeconds(10);

    private CertificateRotation? _certificates = StateFile.Read(StateFile.Default.CertificateRotation);
    private AgentStatus _status = new(false, "the agent has just started");
    private long? _silentSince;
    private long _startedAt = Time.GetTimestamp();

    /// <summary>The files when the wait began. Somebody who copies those of another server mustn't start it.</summary>
    private SavedState? _waiting;
    private bool _isAhead;

    public override AgentStatus Status => _status;

    private static TimeProvider Time => TimeProvider.System;

    /// <summary>Only read when a server starts: a test pod has no number, and starts none.</summary>
    private static int Ordinal => int.Parse(Pod.Name.Split('-')[^1], CultureInfo.InvariantCulture);

    public override async Task RunAsync() => await await Task.WhenAny(
        ZookeeperPeers.ListenAsync(() => ZookeeperFiles.Read(Ordinal + 1)), base.RunAsync());

    protected override async Task<TimeSpan> StepAsync()
    {
        if (Gate.IsWatched)
            return await StartAsync();
        _waiting = null;
        // It opens its port when it has loaded its files. Until then it is never killed.
        var answer = await Network.OrNullAsync<string>(s_answerWithin, async token =>
        {
            try
            {
                return await AskAsync($"{Pod.Address ?? IPAddress.Loopback}", "srvr", token);
            }
            catch (SocketException refusal) when (refusal.SocketErrorCode == SocketError.ConnectionRefused)
            {
                return "the server starts";
            }
        });
        _silentSince = answer is null ? _silentSince ?? Time.GetTimestamp() : null;
        var mode = answer?.Split('\n').FirstOrDefault(line => line.StartsWith("Mode: ", StringComparison.Ordinal));
        Report(mode is null ? "wait" : "serve", mode ?? answer?.Trim() ?? "the server doesn't answer");
        if (_silentSince is { } since && Time.GetElapsedTime(since) >= hangTimeout)
        {
            Report("kill", "the server hangs, and all that it has acknowledged is in its log");
            foreach (var id in ZookeeperFiles.FindServers())
                Linux.Kill(id);
            _silentSince = null;
        }

        KeepCertificates();
        return mode is null ? BackOff(_startedAt) : 2 * WhileServing;
    }

    private static Task<string> AskAsync(string host, string word, CancellationToken token) =>
        Network.ExchangeAsync(Network.ConnectAsync(host, JoinPlanner.ClientPort, token), word, token);

    private static string HostOf(int number) =>
        Pod.Variable(PodLayout.Host).Replace(Pod.Name + '.', $"{Pod.Name[..Pod.Name.LastIndexOf('-')]}-{number}.");

    private async Task<TimeSpan> StartAsync()
    {
        (_status, _silentSince) = (_status with { IsReady = false }, null);
        if (_waiting is null)
            ZookeeperFiles.KeepPair();
        _waiting ??= ZookeeperFiles.Read(Ordinal + 1);
        var turn = await ObserveAsync(_waiting);
        var decision = JoinPlanner.Next(turn);
        _isAhead = decision.IsAhead;
        Report(decision.Starts ? "start" : "wait", decision.Reason);
        if (!decision.Starts)
            return WhileServing;
        KeepCertificates();
        ZookeeperFiles.Prepare(turn.Own.Id, decision);
        _waiting = null;
        Gate.Send("start");
        _startedAt = Time.GetTimestamp();
        // The files are the server's from now on, so no further step may begin while the script reads the line.
        await Poll.UntilAsync(() => !Gate.IsWatched, s_readsGateWithin);
        return WhileServing;
    }

    private async Task<JoinTurn> ObserveAsync(SavedState own)
    {
        var declared = ZookeeperFiles.Declared;
        var others = Enumerable.Range(0, declared).Except([Ordinal]).Select(HostOf).ToList();
        var configurations = AskAllAsync<string>(others, async (host, token) => await AskAsync(host, "conf", token));
        var statuses = AskAllAsync<string>(others, async (host, token) => await AskAsync(host, "srvr", token));
        var peers = AskAllAsync(others, ZookeeperPeers.AskAsync);
        return new JoinTurn(own, HostOf(Ordinal), declared)
        {
            Configurations = await configurations,
            Statuses = await statuses,
            Peers = await peers,
            FormedSize = ZookeeperFiles.FormedSize,
            WasAhead = _isAhead,
        };
    }

    /// <summary>Asks all hosts at the same time, and returns the answers that arrive in time.</summary>
    private static async Task<T[]> AskAllAsync<T>(List<string> hosts, Func<string, CancellationToken, Task<T?>> ask)
        where T : class
    {
        var answers = await Task.WhenAll(
            hosts.Select(host => Network.OrNullAsync(s_answerWithin, token => ask(host, token))));
        return [.. answers.OfType<T>()];
    }

    /// <summary>ZooKeeper reads these files again when they change.</summary>
    private void KeepCertificates()
    {
        var files = AccessFolder.Now;
        var next = files.Has("tls.crt")
            ? CertificateRotation.Next(_certificates, files.Certificates, Time.GetUtcNow()) : null;
        if (next is null || next == _certificates)
            return;
        Pod.Write(Pod.PathOf($"{PodLayout.TlsFolder}/trust.pem"), next.Used.Authority);
        Pod.Write(Pod.PathOf($"{PodLayout.TlsFolder}/server.pem"), $"{next.Used.Key}\n{next.Used.Certificate}\n");
        StateFile.Write(next, StateFile.Default.CertificateRotation);
        if (_certificates is not null)
            Log.Write("reload", "certificates have changed");
        _certificates = next;
    }

    private void Report(string decision, string reason)
    {
        if (reason != _status.Reason)
            Log.Write(decision, reason);
        _status = new(decision == "serve", reason);
    }
}
