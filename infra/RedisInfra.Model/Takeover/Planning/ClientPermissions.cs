using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Model.Takeover.Sources.ClientConnection;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>
/// Finds clients whose user or commands won't work at the new servers. CLIENT LIST has the last command of each
/// connection. The command statistics have all commands, but don't say who has sent them.
/// </summary>
internal sealed class ClientPermissions(TakeoverRequest request, Installation source, List<SourceClient> clients)
{
    private const int MaxCommands = 20;

    private TakeoverTarget Target => request.Target;

    private IEnumerable<string> ExecutedCommands => source.Servers.Where(server => server.Watches is null)
        .SelectMany(server => server.Info.Commands.Where(command => server.Info.Calls(command) > 0))
        .Distinct();

    /// <param name="acl">Null if the source doesn't show its ACL.</param>
    /// <param name="report">Gets the findings.</param>
    public void Check(SourceAcl? acl, ClientReport report)
    {
        CheckUsers(report);
        CheckScripts(report);
        var restricted = Target.Permissions.Where(user => !user.Value.AllowsAll)
            .OrderBy(user => user.Key, StringComparer.Ordinal);
        foreach (var (user, rules) in restricted)
        {
            if (acl is null)
                report.Unchecked.Add(new($"which commands the user {user} loses", "the source blocks ACL LIST or CAT"));
            else
                CheckCommands(user, command => acl.Loses(user, command, rules), report);
        }

        if (acl is not null)
            report.Warnings.AddRange(FindWiderRules(acl));
    }

    private IEnumerable<string> FindWiderRules(SourceAcl acl)
    {
        foreach (var (user, rules) in Target.Permissions.OrderBy(user => user.Key, StringComparer.Ordinal))
        {
            if (acl.Users.GetValueOrDefault(user) is not { IsEnabled: true } old)
                continue;
            if (acl.Gains(old, rules).Select(Format).Order(StringComparer.Ordinal).ToList() is [_, ..] commands)
                yield return $"the rules of the user {user} are wider: it may now run {Amounts.List(commands)}";
            if (rules.HasPatternsBeyond(old.Commands))
                yield return $"the rules of the user {user} are wider: it has new patterns of keys or channels";
        }
    }

    private void CheckUsers(ClientReport report)
    {
        var logins =
            from client in clients
            from entry in client.Connections
            where IsLoginOfApplication(client, entry.Connection)
            let setting = FindMissingSetting(entry.Server, entry.Connection.User)
            where setting is not null
            group client by (entry.Connection.User, Setting: setting);
        foreach (var login in logins)
        {
            var (user, setting) = login.Key;
            report.Refuse(login, names => $"{names} can't sign in as {user}, unless you declare that in {setting}");
        }
    }

    private bool IsLoginOfApplication(SourceClient client, ClientConnection connection)
    {
        if (!RoutineCommands.Contains(connection.LastCommand))
            return true;

        // Health checks often don't sign in, and another preview may be running with the user of the takeover.
        var mayBeOurs = client.Pod is null && connection.User == request.User;
        var isProbe = client.Origin != ClientOrigin.Application && connection.LooksLikeHealthCheck;
        return connection.User != DefaultUser && !mayBeOurs && !isProbe;
    }

    /// <summary>The setting that lacks a user; null if the user can sign in, or if the server names no user.</summary>
    private string? FindMissingSetting(FoundServer server, string user)
    {
        if (user == "")
            return null;
        if (user == DefaultUser)
            return Target.HasUser(user) ? null : "defaultUser";
        if (server.Watches is null)
            return Target.HasUser(user) ? null : "users";
        return Target.MasterName is null || Target.HasUser(user, isAtSentinels: true) ? null : "sentinelUsers";
    }

    private void CheckCommands(string user, Func<string, bool> isLost, ClientReport report)
    {
        var reason = $"with the rules of the user {user}";
        var senders = clients.Where(client => client.Origin != ClientOrigin.SourcePod)
            .SelectMany(client => client.DataConnections, (client, connection) => (client, connection))
            .Where(entry => entry.connection.User == user && isLost(entry.connection.LastCommand))
            .ToLookup(entry => entry.connection.LastCommand, entry => entry.client);
        foreach (var sent in senders)
        {
            var denial = $"can't run {Format(sent.Key)} {reason}";
            // StackExchange.Redis subscribes to a channel of its own, and works without it.
            if (RoutineCommands.Contains(sent.Key) || sent.Key == "subscribe")
                report.Warn(sent, names => $"{names} {denial}. That may be harmless if only a library sends it");
            else
                report.Refuse(sent, names => $"{names} {denial}");
        }

        var others = ExecutedCommands.Where(isLost)
            .Where(command => !RoutineCommands.Contains(command) && !senders.Contains(command))
            .Select(Format).Order(StringComparer.Ordinal).ToList();
        if (others.Count > 0)
        {
            report.Warnings.Add($"the source has run {Amounts.List(others, MaxCommands)}, which clients can't run "
                + $"{reason}. Its statistics don't say who has sent a command");
        }

        if (user == DefaultUser && isLost("config|get"))
        {
            report.Warnings.Add("the default user can't run CONFIG here, unless you declare its rules in users. The "
                + "preview sends CONFIG itself, so the statistics can't show whether clients do");
        }
    }

    private void CheckScripts(ClientReport report)
    {
        if (!ExecutedCommands.Any(IsEvalSha))
            return;

        var senders = clients.Where(client => client.DataConnections.Any(sent => IsEvalSha(sent.LastCommand))).ToList();
        var subject = senders.Count == 0 ? "clients" : $"clients such as {SourceClient.Names(senders)}";
        report.Warnings.Add($"{subject} use EVALSHA, and scripts aren't copied. These clients must load their scripts "
            + "again when they get NOSCRIPT, as most libraries do");

        static bool IsEvalSha(string command) => command is "evalsha" or "evalsha_ro";
    }

    private static string Format(string command) => command.Replace('|', ' ').ToUpperInvariant();
}
