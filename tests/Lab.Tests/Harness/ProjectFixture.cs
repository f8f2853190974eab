namespace Lab.Tests.Harness;

/// <summary>
/// A project that lives as long as its owner: as a class fixture, for all tests of a class; as the base of a test
/// class, for each test.
/// </summary>
public abstract class ProjectFixture : IAsyncLifetime
{
    internal CliProject Project { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        Project = await CliProject.CreateAsync();
        await SetUpAsync();
    }

    public async Task DisposeAsync()
    {
        if (Project is null)
            return;
        await Project.DisposeAsync();
        await CleanUpAsync();
    }

    /// <summary>Prepares what the tests need, usually a deployment.</summary>
    protected virtual Task SetUpAsync() => Task.CompletedTask;

    /// <summary>Deletes what outlives the namespace, such as folders on the NFS server.</summary>
    protected virtual Task CleanUpAsync() => Task.CompletedTask;
}
