using RedisInfra.Redis.Waiting;

namespace RedisInfra.Kubernetes;

/// <summary>
/// Bounds the reads and the opening tunnels of a client, so that a check doesn't overload the cluster that it checks.
/// The gate halves its width when an answer is late, and widens with quick answers. A request gives up its place after
/// <see cref="LongestStay"/>, so neither dead pods nor requests that wait for other requests can block the gate.
/// </summary>
internal sealed class RequestGate(TimeProvider time)
{
    public const int MinWidth = 4;
    public const int FirstWidth = 16;

    /// <summary>Half of the shortest limit for an answer, and more than a tunnel to another continent needs.</summary>
    public static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(2.5);

    /// <summary>A late request still loads the cluster. If it left earlier, such requests would pile up.</summary>
    public static readonly TimeSpan LongestStay = 4 * LateAfter;

    private const double GrowthPerAnswer = 0.25;
    private static readonly TimeSpan s_quickAnswer = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Queue<TaskCompletionSource> _queue = new();
    private double _width = FirstWidth;
    private int _taken;
    private long _narrowedAt = long.MinValue;

    /// <summary>Waits for a place. The caller's <see cref="AnswerLimit"/> doesn't run meanwhile.</summary>
    /// <returns>Null for urgent work, which needs no place.</returns>
    public async Task<Place?> EnterAsync(CancellationToken cancellationToken)
    {
        if (Urgency.IsActive)
            return null;

        var limit = AnswerLimit.Current;
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _queue.Enqueue(turn);
            Admit();
        }

        var queued = turn.Task.IsCompleted ? 0 : 1;
        limit?.CountRequests(queued, sent: 0);
        await using (cancellationToken.Register(() => turn.TrySetCanceled(cancellationToken)))
            await turn.Task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        limit?.CountRequests(-queued, sent: turn.Task.IsCanceled ? 0 : 1);
        await turn.Task;
        return new Place(this, limit, time);
    }

    private void Admit()
    {
        while (_taken < (int)_width && _queue.TryDequeue(out var turn))
        {
            if (turn.TrySetResult())
                _taken++;
        }
    }

    private void Leave(long enteredAt)
    {
        lock (_lock)
        {
            _taken--;
            var stay = time.GetElapsedTime(enteredAt);
            // The requests that were under way at the last narrowing say nothing about the new width.
            if (stay >= LateAfter && enteredAt >= _narrowedAt)
            {
                _width = Math.Max(MinWidth, _width / 2);
                _narrowedAt = time.GetTimestamp();
            }
            else if (stay < s_quickAnswer)
            {
                _width = Math.Min(Concurrently.Limit, _width + GrowthPerAnswer);
            }

            Admit();
        }
    }

    /// <summary>The place of one request, until its first answer or its failure.</summary>
    internal sealed class Place : IDisposable
    {
        private readonly RequestGate _gate;
        private readonly AnswerLimit? _limit;
        private readonly long _enteredAt;
        private readonly ITimer _timer;
        private int _hasLeft;
        private int _hasEnded;

        public Place(RequestGate gate, AnswerLimit? limit, TimeProvider time)
        {
            _gate = gate;
            _limit = limit;
            _enteredAt = time.GetTimestamp();
            _timer = time.CreateTimer(_ => Leave(), null, LongestStay, Timeout.InfiniteTimeSpan);
        }

        /// <summary>A tunnel calls this for every answer, because each shows that the work makes progress.</summary>
        public void NoteAnswer()
        {
            Dispose();
            _limit?.NoteAnswer();
        }

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _hasEnded, 1) == 1)
                return;
            _timer.Dispose();
            Leave();
            _limit?.CountRequests(queued: 0, sent: -1);
        }

        private void Leave()
        {
            if (Interlocked.Exchange(ref _hasLeft, 1) == 0)
                _gate.Leave(_enteredAt);
        }
    }
}
