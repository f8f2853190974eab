namespace Lab.Tests.Harness;

internal static class Poll
{
    /// <summary>How long pods and servers may take to recover. It only ends a test that can't succeed any more: with
    /// other programs on two cores a minute's work takes several.</summary>
    public static readonly TimeSpan Healing = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Asks until the answer is yes; fails the test at the deadline.</summary>
    public static async Task UntilAsync(Func<Task<bool>> condition, TimeSpan limit, Func<string> what)
    {
        using var deadline = new CancellationTokenSource(limit);
        while (!await condition())
        {
            if (deadline.IsCancellationRequested)
                Assert.Fail($"not within {limit.TotalSeconds:0} s: {what()}");

            await Task.Delay(s_pause, CancellationToken.None);
        }
    }
}
