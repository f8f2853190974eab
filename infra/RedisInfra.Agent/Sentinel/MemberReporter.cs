using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Creates the report about this pod's member. Other agents can ask for it at any time.</summary>
internal sealed class MemberReporter(ServerFiles files, LocalServer server, TermFile terms, LagWatcher lag)
{
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ReportReader _reader = new(files.Pod.Host, server.SendManyAsync);

    /// <summary>
    /// The server's last report from when it was running. Reports repeat it while the server is down.
    /// </summary>
    public MemberReport LastRunning { get; private set; } =
        new(files.Pod.Host, MemberPhase.Unreachable, terms.History.TermOf(null));

    public async Task<MemberReport> ReportAsync()
    {
        var phase = await QueryServerAsync();
        var state = files.State;
        return LastRunning with
        {
            Phase = phase,
            PastTerms = terms.History.Numbers(),
            HasUnreadableTerms = terms.IsUnreadable,
            IsFromAof = state.IsFromAof,
            HasJoined = state.HasJoined,
            IsLeaving = files.Pod.IsLeaving,
        };
    }

    private async Task<MemberPhase> QueryServerAsync()
    {
        try
        {
            var report = await _reader.ReadMemberAsync(files.Access.PingSeconds, lag.InSyncOffset)
                .WaitAsync(s_answerTimeout, files.Pod.Time);
            var state = files.State;
            var hasAllData = state is { HasLoaded: true, Conversion: Conversion.None };
            if (!hasAllData || report.Phase != MemberPhase.Running)
                return MemberPhase.Loading;

            // A server that has loaded an AOF has a new replication id, which belongs to no term.
            LastRunning = report with { Term = terms.History.TermOf(state.IsFromAof ? null : report.ReplicationId) };
            return MemberPhase.Running;
        }
        catch (RedisConnectionException failure) when (LocalServer.IsClosed(failure))
        {
            var mayStillServe = files.State.HasLoaded && files.IsServerRunning;
            return mayStillServe ? MemberPhase.Unreachable : MemberPhase.Stopped;
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return MemberPhase.Unreachable;
        }
    }
}
