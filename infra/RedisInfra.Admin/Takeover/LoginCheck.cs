using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Resp;
using static RedisInfra.Model.Takeover.Sources.ClientConnection;

namespace RedisInfra.Admin.Takeover;

/// <summary>A user of the target.</summary>
/// <param name="Passwords">
/// The passwords that the target accepts. It has "" if clients needn't sign in, and lacks a password that is yet to be
/// generated.
/// </param>
public sealed record TargetLogin(DeclaredLogin Declared, IReadOnlyList<string> Passwords)
{
    /// <summary>Hides the passwords.</summary>
    public override string ToString() => Declared.User;
}

/// <summary>Tries the target's passwords at the source, to find the users whom a switch would lock out.</summary>
/// <param name="acl">Null if the source doesn't show its ACL.</param>
internal sealed class LoginCheck(ServerAccess access, Installation source, SourceAcl? acl)
{
    /// <returns>The findings, with a change for each user that is locked out.</returns>
    public async Task<ClientFindings> AddToAsync(
        ClientFindings findings, IEnumerable<TargetLogin> logins, CancellationToken cancellationToken)
    {
        List<string> changes = [.. findings.Changes];
        List<string> notes = [.. findings.Notes];
        foreach (var login in logins)
        {
            var (user, isAtSentinels, _, _) = login.Declared;
            var servers = isAtSentinels ? source.Servers.Where(server => server.Watches is not null) : source.Masters;
            var old = isAtSentinels ? null : acl?.Users.GetValueOrDefault(user);
            if (servers.FirstOrDefault() is not { } server || !MayBeInUse(user, old, servers))
                continue;

            var accepted = await CountAcceptedAsync(server, login, old, cancellationToken);
            if (accepted == 0)
                changes.Add($"they must use another password for the user {user}, unless {SettingOf(login.Declared)}");
            else if (accepted < old?.Digests.Count())
                notes.Add($"the source accepts further passwords of the user {user}, which stop working");
        }

        return findings with { Changes = changes, Notes = notes };
    }

    /// <summary>A user without a connection may still belong to a CronJob.</summary>
    private static bool MayBeInUse(string user, SourceUser? old, IEnumerable<FoundServer> servers)
    {
        if (old is not null)
            return old.IsEnabled;
        return user == DefaultUser || servers.Any(server => server.Clients?.Any(client => client.User == user) is true);
    }

    private static string SettingOf(DeclaredLogin login) => (login.User, login.IsAtSentinels) switch
    {
        (DefaultUser, false) => "password or passwordSecret has the old one",
        (DefaultUser, true) => "sentinelPassword is the old one",
        (_, false) => "its entry in users has the old one",
        (_, true) => "its entry in sentinelUsers has the old one",
    };

    private async Task<int> CountAcceptedAsync(
        FoundServer server, TargetLogin login, SourceUser? old, CancellationToken cancellationToken)
    {
        var user = login.Declared.User;
        if (user == DefaultUser && await access.IsOpenAsync(server.Location, cancellationToken))
            return login.Passwords.Count(password => password == "");

        // Every password would be accepted, whichever the clients send.
        if (old is { AcceptsAnyPassword: true })
            return 0;

        var attempts = login.Passwords.Distinct().Select(password =>
            user == DefaultUser ? RespCommand.Create("AUTH", password) : RespCommand.Create("AUTH", user, password));
        await using var connection = await access.ConnectAsync(server.Location, cancellationToken);
        var replies = await connection.ExecuteManyAsync([.. attempts], cancellationToken);
        return replies.Count(reply => !reply.IsError);
    }
}
