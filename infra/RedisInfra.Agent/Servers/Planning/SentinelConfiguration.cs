using System.Globalization;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>The file that a Sentinel starts with. It writes its state into the same file.</summary>
public static class SentinelConfiguration
{
    /// <summary>The content of <see cref="PodLayout.SentinelConfig"/>.</summary>
    /// <param name="server">The pod's sentinel.conf, users and ports.</param>
    /// <param name="id">
    /// The Sentinel's id. If the id changed, the other Sentinels would count this Sentinel twice.
    /// </param>
    /// <param name="term">What the Sentinel monitors.</param>
    /// <param name="before">The file as the previous Sentinel in this pod has left it; "" if there was none.</param>
    public static string Render(ServerConfiguration server, string id, Term term, string before)
    {
        var declared = ConfigText.Lines(server.Config).ToList();
        var monitor = declared.Single(words => words is ["sentinel", "monitor", ..]);
        var name = monitor[2];
        var password = ConfigText.Quote(server.Access.PeerPassword);
        // The Sentinel may have voted in an election that is still under way, and must not vote in that election again.
        var voted = ConfigText.Lines(before).Where(words => words is ["sentinel", "current-epoch", _])
            .Select(words => long.Parse(words[2], CultureInfo.InvariantCulture)).Append(term.Number + 1).Max();
        string[] lines =
        [
            $"sentinel monitor {name} {term.Master} {server.Access.InternalPort(PodLayout.ServerPort)} {monitor[5]}",
            .. declared.Where(words => words != monitor).Select(words => string.Join(' ', words)),
            $"sentinel config-epoch {name} {term.Number}",
            $"sentinel leader-epoch {name} {voted}",
            $"sentinel current-epoch {voted}",
            $"sentinel myid {id}",
            $"sentinel announce-ip {server.Host}",
            $"sentinel auth-user {name} {PodLayout.SentinelUser}",
            $"sentinel auth-pass {name} {password}",
            $"sentinel sentinel-user {PodLayout.SentinelUser}",
            $"sentinel sentinel-pass {password}",
            server.Render(),
        ];
        return string.Join('\n', lines);
    }

    /// <summary>
    /// The commands that a Sentinel sends under other names than the declared ones. No reply of a Sentinel lists them,
    /// but SENTINEL SET writes them into its file at once.
    /// </summary>
    /// <param name="declared">The pod's sentinel.conf.</param>
    /// <param name="current">The content of <see cref="PodLayout.SentinelConfig"/>.</param>
    public static IReadOnlyList<string> RenamedCommands(string declared, string current)
    {
        var differences = Renames(declared);
        differences.SymmetricExceptWith(Renames(current));
        return [.. differences.Select(rename => rename.Command).Distinct().Order(StringComparer.Ordinal)];
    }

    /// <summary>Redis writes these names without quoting them, so its parser's rules don't apply.</summary>
    private static HashSet<(string Command, string Name)> Renames(string config) =>
    [
        .. from line in config.ToUpperInvariant().Split('\n')
           let words = line.Split(' ', 5, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
           where words is ["SENTINEL", "RENAME-COMMAND", _, _, _]
           select (words[3], words[4]),
    ];
}
