using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Answers the health checks of HAProxy from the latest report, which costs the server nothing.</summary>
/// <param name="time">The clock.</param>
/// <param name="initial">The report until the first <see cref="Publish"/>.</param>
/// <param name="hasClientsOfMaster">Whether a former master still has its clients.</param>
internal sealed class ProxyResponder(TimeProvider time, MemberReport initial, Func<bool> hasClientsOfMaster)
{
    private TaskCompletionSource _nextNews = NewSignal();
    private volatile MemberReport _report = initial;

    public void Publish(MemberReport report)
    {
        var isNews = MemberNews.From(report) != MemberNews.From(_report);
        _report = report;
        if (isNews)
            Interlocked.Exchange(ref _nextNews, NewSignal()).SetResult();
    }

    /// <summary>
    /// Holds the answer back until the member's state changes, so that proxies follow a new master at once.
    /// </summary>
    public async Task<HttpReply> RespondAsync(ProxyCheck check, CancellationToken cancellationToken)
    {
        var nextNews = _nextNews.Task;
        if (!check.IsUrgent(check.AnswerOf(_report)))
        {
            await nextNews.WaitAsync(ProxyCheck.Hold, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // Proxies keep the clients of a former master until they know its successor.
        var report = _report;
        var code = hasClientsOfMaster() ? ProxyCheck.No : check.AnswerOf(report);
        return new((HttpStatusCode)code, "", $"{ProxyCheck.TermHeader}: {report.Term.Number}\r\n");
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
