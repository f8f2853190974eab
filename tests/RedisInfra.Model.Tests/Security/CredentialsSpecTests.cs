using RedisInfra.Model.Security;

namespace RedisInfra.Model.Tests.Security;

public sealed class CredentialsSpecTests
{
    [Theory]
    [InlineData(null, "user-app", false, true)]
    [InlineData("user-app", "sentinel-user-app", false, true)]
    [InlineData(null, "user-app", true, false)]
    [InlineData("user-app", "user-app", false, false)]
    // The ACL lines show whether a given password differs.
    [InlineData("user-app", null, false, false)]
    public void LockedOutSince_PasswordComesFromElsewhere_NamesAUserWithOnlyANewPassword(
        string? before, string? after, bool hasPrevious, bool isLockedOut)
    {
        var old = With(new DeclaredLogin("app", IsAtSentinels: false, before, HasPrevious: false));
        var declared = With(new DeclaredLogin("app", IsAtSentinels: false, after, hasPrevious));

        Assert.Equal(isLockedOut ? ["app"] : [], declared.LockedOutSince(old));
    }

    [Fact]
    public void LockedOutSince_UserOnlyStaysAtTheSentinels_NamesIt()
    {
        var atServers = new DeclaredLogin("app", IsAtSentinels: false, Generated: null, HasPrevious: false);
        var atSentinels = atServers with { IsAtSentinels = true };

        Assert.Equal(["app"], With(atSentinels).LockedOutSince(With(atServers, atSentinels)));
    }

    private static CredentialsSpec With(params DeclaredLogin[] logins) =>
        new("", new Dictionary<string, string>()) { Logins = logins };
}
