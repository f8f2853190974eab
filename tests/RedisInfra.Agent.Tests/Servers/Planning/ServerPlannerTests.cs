using RedisInfra.Agent.Security.Planning;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class ServerPlannerTests
{
    [Theory]
    [InlineData(null, true, 59, false, ServerStep.Wait)]
    [InlineData(null, true, 60, false, ServerStep.Kill)]
    [InlineData(null, false, 9999, false, ServerStep.Wait)]
    [InlineData(300, true, 299, false, ServerStep.Wait)]
    [InlineData(300, false, 300, false, ServerStep.Kill)]
    [InlineData(300, false, 9999, true, ServerStep.Wait)]
    public void Next_HungServer_IsOnlyKilledIfThatLosesNothingOrIsDeclared(
        int? declared, bool isLogged, int seconds, bool isSaving, ServerStep step)
    {
        var planner = new ServerPlanner(declared is { } limit ? TimeSpan.FromSeconds(limit) : null);

        var decision = planner.Next(
            new ServerObservation.Unreachable(TimeSpan.FromSeconds(seconds), isSaving, HasAofOpen: isLogged),
            new ServerState("") { HasLoaded = true, WritesAof = true }, null, () => throw new IOException());

        Assert.Equal((step, false), (decision.Step, decision.IsReady));
    }

    [Fact]
    public void Rotation_OfCertificateAndCa_TrustsBothUntilAllPodsHaveTheNewOnes()
    {
        var (old, renewed) = (new Certificates("1", "key", "A"), new Certificates("2", "key", "B"));
        var rotation = CertificateRotation.Next(null, old, DateTimeOffset.UnixEpoch);
        var used = new List<string>();

        foreach (var seconds in new[] { 0, 149, 150, 299, 300 })
        {
            rotation = CertificateRotation.Next(rotation, renewed, DateTimeOffset.UnixEpoch.AddSeconds(seconds));
            used.Add($"{rotation!.Used.Certificate} {rotation.Used.CaCertificate.Replace("\n", "")}");
        }

        Assert.Equal(["1 BA", "1 BA", "2 BA", "2 BA", "2 B"], used);
    }

    [Theory]
    [InlineData("a \"x\\x41\\n\\\" y\"", "xA\n\" y")]
    [InlineData("A 'it\\'s' \"\" z", "it's  z")]
    [InlineData("# b\na 1\n\na  2 3", "2 3")]
    public void Settings_QuotedValues_AreReadAsRedisDoes(string text, string value) =>
        Assert.Equal(KeyValuePair.Create("a", value), Assert.Single(ConfigText.Settings(text)));
}
