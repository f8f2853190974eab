namespace RedisInfra.Agent;

/// <summary>The pause of a loop, which news can end early. News between two pauses end the next one.</summary>
internal sealed class Pause
{
    private readonly SemaphoreSlim _ended = new(0);

    public Task WaitAsync(TimeSpan time) => _ended.WaitAsync(time);

    public void End()
    {
        if (_ended.CurrentCount == 0)
            _ended.Release();
    }
}
