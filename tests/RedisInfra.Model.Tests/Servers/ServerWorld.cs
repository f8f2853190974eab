using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Tests.Servers;

/// <summary>
/// A single server, its files and its agent. Data is a number: the count of acknowledged writes that it contains.
/// </summary>
internal sealed class ServerWorld(int seed, Func<ServerState, ServerState>? breakRule = null)
{
    private static readonly TimeSpan s_tick = TimeSpan.FromSeconds(10);
    private readonly Random _random = new(seed);
    private ServerState _state = new("");
    private FileCheck? _check;
    private Server? _server;
    private (int? Snapshot, int? Log) _files;
    private bool _isLogDeclared = seed % 2 == 0;
    private bool _isDiskFull;
    private int _starts;

    /// <summary>The writes that must survive: all, except those that a crash without a log has cost.</summary>
    private int _promised;

    public bool Serves => _server is { IsOpen: true, Data: not null, SilentFor: null };

    /// <summary>One step of the agent, one of the server, and perhaps a fault.</summary>
    /// <exception cref="InvalidOperationException">Data is lost.</exception>
    public void Tick(bool hasFaults)
    {
        _server ??= _random.Next(2) == 0 ? null : new Server(new(7, ++_starts));
        var observed = Look();
        if (observed is ServerObservation.Answering answering)
            _state = ServerPlanner.Seen(_state, answering.Persistence);
        var decision = new ServerPlanner().Next(observed, _state, _check, Files);
        // The server may end between a look and the step.
        if (hasFaults && _random.Next(25) == 0)
            Crash();
        Do(decision.Step, observed);
        if (_server is { SilentFor: null, Data: not null } open)
            open.IsOpen = _state.Conversion == Conversion.None;
        Run();
        if (hasFaults)
            Fault();
        else if (_server is not null)
            (_server.SilentFor, _isDiskFull) = (null, false);
    }

    private DataFiles Files() => new(_files.Snapshot is not null, _files.Log is not null);

    private ServerObservation Look() => _server switch
    {
        null => new ServerObservation.Absent(),
        { HasStarted: false } => new ServerObservation.Waiting(_server.Process),
        { SilentFor: { } time } => new ServerObservation.Silent(time, IsSaving: false, _server.IsLogging),
        var one => new ServerObservation.Answering(InfoText.Parse($"""
            loading:{(one.Data is null ? 1 : 0)}
            aof_enabled:{(one.IsLogging ? 1 : 0)}
            aof_last_write_status:ok
            aof_rewrite_in_progress:{(one.IsRewriting && !_isDiskFull ? 1 : 0)}
            aof_last_bgrewrite_status:{(one.IsRewriting && _isDiskFull ? "err" : "ok")}
            rdb_bgsave_in_progress:{(one.IsSaving ? 1 : 0)}
            rdb_last_bgsave_status:{(one.HasFailedToSave ? "err" : "ok")}
            rdb_saves:{one.Saves}
            """)),
    };

    private void Do(ServerStep step, ServerObservation observed)
    {
        switch (step, _server)
        {
            case (ServerStep.CheckFiles, _):
                _check = FileCheck.Intact;
                break;
            case (ServerStep.Prepare, _):
                var process = ((ServerObservation.Waiting)observed).Process;
                (_state, _check) = (ServerPlanner.Prepared(_state, process, Files(), _isLogDeclared), null);
                _state = breakRule?.Invoke(_state) ?? _state;
                break;
            case (ServerStep.Start, { } server):
                server.HasStarted = true;
                server.IsLogging = _state.Conversion == Conversion.ToSnapshot
                    || (_isLogDeclared && _state.Conversion == Conversion.None);
                break;
            case (ServerStep.EnableLog or ServerStep.DisableLog, { } server):
                server.IsLogging = server.IsRewriting = step == ServerStep.EnableLog;
                break;
            case (ServerStep.Snapshot, { } server):
                (server.IsSaving, server.Saves) = (true, server.Saves + 1);
                break;
            case (ServerStep.DeleteLog, _):
                _files.Log = null;
                break;
            case (ServerStep.Open, _):
                _state = _state with { Conversion = Conversion.None };
                break;
            case (ServerStep.Kill, _):
                _server = null; // Nothing is forgiven.
                break;
        }
    }

    private void Run()
    {
        if (_server is not { HasStarted: true } server || _random.Next(2) == 0)
            return;
        if (server.SilentFor is not null)
        {
            server.SilentFor += s_tick;
            return;
        }

        server.Data ??= (server.IsLogging ? _files.Log : _files.Snapshot) ?? 0;
        if (server.IsSaving)
        {
            (server.IsSaving, server.HasFailedToSave) = (false, _isDiskFull);
            _files.Snapshot = _isDiskFull ? _files.Snapshot : server.Data;
        }

        server.IsRewriting &= _isDiskFull;
        if (server.IsOpen && server.Data < _promised)
            throw new InvalidOperationException($"seed {seed}: it serves {server.Data} of {_promised} writes");
        if (server.IsOpen)
            _promised = (int)++server.Data;
        if (server is { IsLogging: true, IsRewriting: false })
            _files.Log = server.Data;
    }

    private void Fault()
    {
        switch (_random.Next(40))
        {
            case 0:
                _check = null; // The agent is killed: it keeps only its state.
                break;
            case 1:
                _isDiskFull = !_isDiskFull;
                break;
            case 2 or 3 when _server is { HasStarted: true }:
                _server.SilentFor = _server.SilentFor is null ? TimeSpan.Zero : null;
                break;
            case 4 or 5:
                // A new pod, perhaps with another persistence. A server that answers saves first.
                if (Serves && !_isDiskFull && !_server!.IsLogging)
                    _files.Snapshot = _server.Data;
                Crash();
                (_state, _check, _isLogDeclared) = (new(""), null, _random.Next(2) == 0);
                break;
        }
    }

    private void Crash()
    {
        if (_server is { IsOpen: true, IsLogging: false } && _server.Data == _promised)
            _promised = _files.Snapshot ?? 0;
        _server = null;
    }

    private sealed record Server(ServerProcess Process)
    {
        public bool HasStarted { get; set; }

        /// <summary>Null while it loads.</summary>
        public int? Data { get; set; }

        public bool IsOpen { get; set; }

        public bool IsLogging { get; set; }

        public bool IsRewriting { get; set; }

        public bool IsSaving { get; set; }

        public bool HasFailedToSave { get; set; }

        public int Saves { get; set; }

        public TimeSpan? SilentFor { get; set; }
    }
}
