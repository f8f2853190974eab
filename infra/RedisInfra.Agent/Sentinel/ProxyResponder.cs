using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Answers the health checks of HAProxy from the latest report, which costs the server nothing.</summary>
/// <param name="time">The clock.</param>
/// <param name="initial">The report until the first <see cref="Publish"/>.</param>
internal sealed class ProxyResponder(TimeProvider time, MemberReport initial)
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
    public async Task<HttpReply> RespondAsync(ProxyRequest request, CancellationToken cancellationToken)
    {
        var nextNews = _nextNews.Task;
        if (!request.IsUrgent(_report))
        {
            await nextNews.WaitAsync(ProxyRequest.Hold, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        var report = _report;
        var header = $"{ProxyRequest.TermHeader}: {report.Term.Number}\r\n";
        return new((HttpStatusCode)request.AnswerOf(report), "", header);
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
