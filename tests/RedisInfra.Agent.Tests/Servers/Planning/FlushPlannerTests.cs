using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class FlushPlannerTests
{
    private static readonly DateTimeOffset s_start = DateTimeOffset.UnixEpoch;

    private readonly FlushingShard _shard = new(0);

    public FlushPlannerTests() => _shard.Look(s_start);

    /// <param name="looks">For each look, the flushes that INFO has counted so far, and the flushes found now.</param>
    /// <param name="results">For each look: (w)atching, (s)earching, (k)ept, or (n)oted without its AOF.</param>
    [Theory]
    [InlineData("00 11 10", "wkw")]
    [InlineData("10 10 11 10", "sskw")]
    [InlineData("10 10 10 10 10 10 10", "sssssnw")]
    [InlineData("12 20 20 20 20 20 20", "ksssssw")]
    public void Next_CountersAndAofDisagreeForAWhile_NotesEachFlushOnce(string looks, string results)
    {
        var state = FlushPlanner.Next(FlushState.Initial, new(Info(0), s_start)).State;
        var actual = "";
        foreach (var look in looks.Split(' '))
        {
            var found = Enumerable.Repeat(new AofFlush(100, null, new Dictionary<int, long>()), look[1] - '0');
            (state, var noted) = FlushPlanner.Next(state, new(Info(look[0] - '0'), s_start) { Found = [.. found] });
            var phase = state.Phase == FlushPhase.Searching ? "s" : "w";
            actual += noted.Count == 0 ? phase : string.Concat(noted.Select(flush => flush.IsKept() ? "k" : "n"));
        }

        Assert.Equal(results, actual);

        static InfoText Info(int flushes) => InfoText.Parse($"cmdstat_flushall:calls={flushes}\ndb0:keys=5");
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(60, 2)]
    public void Next_OneFlushWasAnnounced_SkipsOnlyThatFlush(int secondsLater, int noted)
    {
        _shard.Expect(s_start);

        FillAndFlush(null, keys: 1, secondsLater);
        FillAndFlush(null, keys: 1, secondsLater + 1);

        Assert.Equal(noted, _shard.Flushes.Count);
    }

    [Fact]
    public void Next_LoopOverDatabases_NeedsOneAof()
    {
        _shard.Write(1, "a");
        _shard.Write(2, "b");
        _shard.Flush(1);
        _shard.Flush(2);

        Assert.Equal([1, 2], Assert.Single(_shard.Look(s_start)).Keys.Keys);
    }

    [Fact]
    public void Add_CacheIsFlushedEveryMinute_KeepsThreeOfItsFlushes_AndTheFlushOfAnotherDatabase()
    {
        for (var minute = 0; minute < 100; minute++)
            FillAndFlush(database: minute == 70 ? 0 : 1, keys: minute == 40 ? 9 : 1, seconds: 60 * minute);

        Assert.Equal([0, 40, 70, 99], _shard.Flushes.Select(flush => (flush.Time - s_start).TotalMinutes));
        Assert.Equal(96, _shard.Flushes.Sum(flush => flush.Displaced));
        Assert.Same(_shard.Flushes[^1], FlushRetention.LeastValuable(_shard.Flushes, takesRoom: _ => true));
    }

    private void FillAndFlush(int? database, int keys, int seconds)
    {
        for (var key = 0; key < keys; key++)
            _shard.Write(database ?? 0, $"{key}");
        _shard.Flush(database);
        _shard.Look(s_start.AddSeconds(seconds));
    }
}
