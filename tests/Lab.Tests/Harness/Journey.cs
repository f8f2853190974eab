using Xunit.Abstractions;
using Xunit.Sdk;

namespace Lab.Tests.Harness;

/// <summary>
/// Tests that share one deployment, because deploying is what takes the time. Its <see cref="StepAttribute">steps</see>
/// run in the order in which they are written. Each starts from a healthy deployment and leaves one, so it can also run
/// alone. After a failed step, the next one gets a new deployment, and so a failure hides no other.
/// </summary>
[TestCaseOrderer("Lab.Tests.Harness.Journey+Order", "Lab.Tests")]
public abstract class Journey(Journey.State state) : IClassFixture<Journey.State>, IAsyncLifetime
{
    internal CliProject Project => state.Project!;

    /// <summary>Whether commands have the optional ClusterRole, besides the published Role.</summary>
    protected virtual bool HasClusterRole => true;

    public async Task InitializeAsync()
    {
        if (state.Project is not null)
            return;
        state.Project = await CliProject.CreateAsync();
        await RestrictAsync();
        await DeployAsync();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    /// <summary>Makes the lab as strict as a user's cluster may be.</summary>
    protected virtual async Task RestrictAsync()
    {
        await Project.EnforceRestrictedPodSecurityAsync();
        await Project.UsePublishedRolesAsync(HasClusterRole);
    }

    /// <summary>Deploys the stack that the journey starts from, and writes its keys.</summary>
    protected abstract Task DeployAsync();

    /// <summary>Something that <see cref="DeployAsync"/> has given to <see cref="CliProject.Own"/>.</summary>
    protected T Owned<T>() => Project.Owned.OfType<T>().Single();

    /// <summary>What outlives a step: xUnit creates the journey's class again for each of them.</summary>
    public sealed class State : IAsyncLifetime
    {
        internal CliProject? Project { get; set; }

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync()
        {
            await using var ended = Project;
            Project = null;
        }
    }

    public sealed class Order : ITestCaseOrderer
    {
        public IEnumerable<T> OrderTestCases<T>(IEnumerable<T> testCases)
            where T : ITestCase => testCases.OrderBy(step => step.TestMethod.Method.ToRuntimeMethod().MetadataToken);
    }
}
