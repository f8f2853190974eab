using RedisInfra.Model.Security;

namespace RedisInfra.Model.Tests.Security;

public sealed class AclLinesTests
{
    private const string Other = "user other reset on #9 ~* +@all\n";

    [Theory]
    [InlineData("", "user a reset on #1 +get\n", "user a reset on #1 +get\n")]
    // A new password, also with new rules.
    [InlineData("user a reset on #1 +get\n", "user a reset on #2 +get\n", "user a reset on #1 #2 +get\n")]
    [InlineData(
        "user a reset on #1 +get\n", "user a reset on #2 ~a (+set ~b)\n", "user a reset on #1 #2 ~a (+set ~b)\n")]
    // The old password stays declared, and is removed later.
    [InlineData("user a reset on #1 +get\n", "user a reset on #2 #1 +get\n", "user a reset on #2 #1 +get\n")]
    [InlineData("user a reset on #2 #1 +get\n", "user a reset on #2 +get\n", "user a reset on #1 #2 +get\n")]
    // Half way, the old password is declared again.
    [InlineData("user a reset on #1 #2 +get\n", "user a reset on #1 +get\n", "user a reset on #2 #1 +get\n")]
    [InlineData("user a reset on #1 +get\n", "user a reset off\n", "user a reset on #1 +get\n")]
    [InlineData("user a reset off\n", "user a reset off\n", "user a reset off\n")]
    [InlineData("user a reset off\n", "user a reset on #1 +get\n", "user a reset on #1 +get\n")]
    [InlineData("user a reset on #1 +get\n", "", "user a reset on #1 +get\n")]
    // A user without a password never gets the permissions of the user with a password.
    [InlineData("user a reset on #1 +@all\n", "user a reset on nopass +get\n", "user a reset on nopass +get\n")]
    [InlineData("user a reset on nopass +get\n", "user a reset on #1 +@all\n", "user a reset on nopass +get\n")]
    public void Both_AcceptsThePasswordsOfBoth(string old, string desired, string expected)
    {
        Assert.Equal(expected, AclLines.Both(old, desired));
        Assert.Equal(Other + expected, AclLines.Both(old + Other, Other + desired));
        // A change that starts again finds nothing else to do.
        Assert.Equal(expected, AclLines.Both(expected, desired));
    }

    [Theory]
    [InlineData("", "user a reset on #1 +get\n", "user a reset on +get\n")]
    [InlineData("user a reset on #1 +get\n", "user a reset on #2 #1 +get\n", "")]
    [InlineData("user a reset on #1 +get\n", "user a reset on #2 +get +set\n", "user a reset on +get +set\n")]
    [InlineData("user a reset on #1 +get\n", "", "")]
    public void NewRules_AreThoseThatAServerHasNotSeen_WithoutPasswords(string old, string desired, string expected) =>
        Assert.Equal(expected, AclLines.NewRules(old + Other, Other + desired));

    [Theory]
    [InlineData("app reset on #old", "app reset on #new", true)]
    [InlineData("app reset on #old", "other reset on #old", true)]
    [InlineData("app reset on #old", "app reset off", true)]
    [InlineData("app reset on nopass", "app reset on #new", true)]
    [InlineData("app reset on #new #old", "app reset on #new", false)]
    [InlineData("app reset on #old", "app reset on #new #old", null)]
    [InlineData("app reset off", "app reset on #new", null)]
    [InlineData("redisinfra-admin reset on #old", "redisinfra-admin reset on #new", null)]
    public void LockedOut_PasswordIsWithdrawn_NamesTheUser(string old, string desired, bool? isCurrent) => Assert.Equal(
        isCurrent is null ? [] : [("app", isCurrent.Value)], AclLines.LockedOut($"user {old}\n", $"user {desired}\n"));
}
