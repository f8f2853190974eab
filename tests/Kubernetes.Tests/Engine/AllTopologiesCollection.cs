namespace Kubernetes.Tests.Engine;

/// <summary>Test classes that share one stack with every topology, which plain <c>pulumi</c> has deployed.</summary>
[CollectionDefinition(Name)]
public sealed class AllTopologiesCollection : ICollectionFixture<AllTopologiesCollection.Deployed>
{
    public const string Name = "All topologies";

    public sealed class Deployed : ProjectFixture
    {
        protected override async Task SetUpAsync()
        {
            Project.WriteAll();
            await Project.UsePlainPulumiAsync();
            (await Project.UpAsync()).Succeeded();
        }
    }
}
