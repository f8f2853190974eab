namespace RedisInfra.Components.Tests.Upgrades;

public sealed class BaselineImagesTests
{
    /// <summary>infra/lab/image.sh reads the recorded names, so the lab can deploy the baseline.</summary>
    [Fact]
    public async Task DefaultImage_OfTheBaseline_IsOneThatTheLabBuilds()
    {
        var images = typeof(Images).GetFields().ToDictionary(field => field.Name, field => $"{field.GetValue(null)}");
        await Baseline.RecordAsync(
            "images.txt", () => Task.FromResult(images.Select(image => $"{image.Key} {image.Value}")));
        Baseline.RequireRecorded(Baseline.PathOf("images.txt"));

        var recorded = File.ReadLines(Baseline.PathOf("images.txt")).Select(line => line.Split(' ')[0]);

        var recipes = await File.ReadAllTextAsync(Path.Combine(Baseline.Root, "infra/lab/image.sh"));
        Assert.All(recorded, constant => Assert.Contains($"default:{constant}", recipes));
    }
}
