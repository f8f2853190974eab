namespace Redis.Tests.Backups;

/// <summary>A test that runs Jobs. The agent is compiled before the time limit of the test begins.</summary>
public abstract class BackupTest : IClassFixture<PrecompiledAgent>, IDisposable
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(5));

    protected CancellationToken Token => _deadline.Token;

    public void Dispose()
    {
        _deadline.Dispose();
        GC.SuppressFinalize(this);
    }
}
