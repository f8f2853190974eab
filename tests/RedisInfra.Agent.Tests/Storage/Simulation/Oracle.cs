using RedisInfra.Agent.Tests.Harness;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// Knows what clients may read. That is the last acknowledged write or deletion of each key, unless the person has
/// allowed something else. Such an allowance ends with the next read of the key.
/// </summary>
internal sealed class Oracle(World world)
{
    /// <summary>The value of a key that doesn't exist.</summary>
    public const int Missing = 0;

    private readonly Dictionary<string, List<int>> _allowed = Keys.ToDictionary(key => key, _ => new List<int>([0]));

    public static IReadOnlyList<string> Keys { get; } = [.. Enumerable.Range(0, 16).Select(key => $"key:{key}")];

    /// <summary>The number of times that the person has started over. Each time, the earlier data is old.</summary>
    public int Era { get; private set; }

    public void Acknowledge(string key, int value)
    {
        var allowed = _allowed[key];
        allowed.Clear();
        allowed.Add(value);
    }

    public void Check(string key, int found)
    {
        var allowed = _allowed[key];
        if (!allowed.Contains(found))
        {
            var problem = found switch
            {
                Missing => "an acknowledged write has disappeared",
                < 0 => "a foreign key is served",
                _ when allowed[0] == Missing => "a deleted key has returned",
                _ => "an old value has returned",
            };
            world.Fail($"{problem}: {key} is {found}, not {string.Join(" or ", allowed)}");
        }

        Acknowledge(key, found);
    }

    public void AllowLoss(IEnumerable<string> keys)
    {
        foreach (var key in keys)
            _allowed[key].Add(Missing);
    }

    public void AllowValues(IReadOnlyDictionary<string, int> values)
    {
        foreach (var (key, value) in values)
            _allowed[key].Add(value);
    }

    /// <summary>None of the declared members has the present data any more.</summary>
    public void StartOver()
    {
        world.Log("the person starts over");
        Era++;
        AllowLoss(Keys);
    }
}
