using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Tests.Health.Rules;

public sealed class LoginRulesTests
{
    private const string Applied = "short";
    private readonly TestDeployment _cache = new();

    [Theory]
    [InlineData("a-rotated-password", true, HealthLevel.Ok, "RI4647")]
    [InlineData("a-rotated-password", false, HealthLevel.AtRisk, "RI4647")]
    [InlineData("weak", true, HealthLevel.AtRisk, "RI1141")]
    [InlineData(null, true, HealthLevel.Ok, "RI1141")]
    public void Evaluate_SecretDiffersFromTheLastUpdate_IsAtRiskIfClientsAreRefused(
        string? value, bool isMounted, HealthLevel level, string code)
    {
        See(value, isMounted);

        var finding = Assert.Single(_cache.Evaluate().Findings);

        Assert.Equal((level, code), (finding.Level, finding.Message.Code));
    }

    [Fact]
    public void Evaluate_SecretIsApplied_FindsNothing()
    {
        See(Applied, isMounted: true);

        Assert.Empty(_cache.Evaluate().Findings);
    }

    [Fact]
    public void Evaluate_TwoPasswordsAndDeniedCommands_AreNotes()
    {
        var health = new HealthReport
        {
            ValidPasswords = new Dictionary<string, int> { ["app"] = 2, ["other"] = 1 },
            DeniedCommands = [new("app", "flushall"), new("app", "config|get")],
        };
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(health) });

        var found = _cache.Evaluate();

        Assert.Equal(HealthLevel.Ok, found.Level);
        Assert.Collection(
            found.Findings,
            note => Assert.Contains("user app: 2 passwords are valid", $"{note}"),
            note => Assert.Matches(@"add \+config\|get \+flushall .* passwords of the system users", $"{note}"));
    }

    private void See(string? value, bool isMounted)
    {
        var source = new PasswordSource("app", "shop", "redis") { IsMounted = isMounted };
        var lines = $"user app reset on {PasswordText.ToAclWord(Applied)} +get\n";
        _cache.Seen = _cache.Seen with { Passwords = [ObservedPassword.From(source, value, lines)] };
    }
}
