namespace Lab.Tests;

/// <summary>Repeats <see cref="OverviewTests"/> with Valkey instead of Redis.</summary>
[Trait("Category", "Soak")]
public sealed class ValkeyTests(OverviewTests overview) : IClassFixture<OverviewTests>
{
    [LabFact]
    public Task AllTopologies_LoseAPodAndAreChanged_LoseNoWrite() => overview.RunAsync("engine: valkey");
}
