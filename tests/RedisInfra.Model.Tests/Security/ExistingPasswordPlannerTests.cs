using RedisInfra.Model.Security;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Security;

public sealed class ExistingPasswordPlannerTests
{
    private const string First = "the-first-password", Second = "the-second-password", Third = "the-third-password";
    private static readonly ExistingPasswordSpec s_spec = new("shop", "redis") { KeepsEarlier = true };
    private static readonly (ExistingPasswordSpec, AppliedPasswords) s_rotated = (s_spec, new(Second, First));

    [Theory]
    [InlineData(Second, "", First)]
    [InlineData(Third, "", $"{Second} {First}")]
    [InlineData(First, "", Second)]
    [InlineData(Second, "2", "")]
    [InlineData(Third, "2", "")]
    public void Plan_ValidValue_KeepsEarlierValuesUntilTheRevisionChanges(string value, string revision, string earlier)
    {
        var plan = ExistingPasswordPlanner.Plan("", s_spec with { Revision = revision }, s_rotated, value);

        Assert.Equal(new(new(value, earlier)), plan);
    }

    [Fact]
    public void Plan_ServersWithOnePassword_KeepsNoEarlierValue()
    {
        var spec = s_spec with { KeepsEarlier = false };

        Assert.Equal(new(Second), ExistingPasswordPlanner.Plan("", spec, (spec, new(First)), Second).Passwords);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("short")]
    [InlineData($"{Third}\n")]
    public void Plan_SecretHasBecomeUnusable_ChangesNothing_AndWarns(string? value)
    {
        var plan = ExistingPasswordPlanner.Plan("", s_spec, s_rotated, value);

        Assert.Equal(new(Second, First), plan.Passwords);
        Assert.Equal(("RI1141", Severity.Warning), (plan.Finding!.Code, plan.Finding.Severity));
        Assert.DoesNotContain(Third, $"{plan.Finding}");
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    public void Plan_NewKeyOrRevisionWithAnUnusableValue_Refuses(string? value)
    {
        Assert.Null(ExistingPasswordPlanner.Plan("", s_spec, last: null, value).Passwords);
        Assert.Null(ExistingPasswordPlanner.Plan("", s_spec with { Key = "other" }, s_rotated, value).Passwords);
        Assert.Null(ExistingPasswordPlanner.Plan("", s_spec with { Revision = "2" }, s_rotated, value).Passwords);
    }

    [Fact]
    public void Plan_FirstValueIsShort_OnlyWarns()
    {
        var plan = ExistingPasswordPlanner.Plan("", s_spec, last: null, "short");

        Assert.Equal((new AppliedPasswords("short"), "RI2395"), (plan.Passwords, plan.Finding!.Code));
    }
}
