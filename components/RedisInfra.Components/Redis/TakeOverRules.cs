using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisTakeOverArgs"/> and aliases.</summary>
internal static class TakeOverRules
{
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(1), s_longest = TimeSpan.FromSeconds(60);

    /// <param name="args">The arguments of the component.</param>
    /// <param name="name">Its name.</param>
    /// <param name="servers">Those of its servers: one, or one for each pool.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Check(
        RedisComponentArgs args, string name, IReadOnlyList<IRedisServer> servers, Violations found)
    {
        foreach (var alias in args.Aliases.Where(alias => alias == name || !IsAlias(alias)))
        {
            found.Add(
                "RI2712", $"Aliases has \"{alias}\"",
                alias == name ? "that is the name of the deployment" : "that is no name of a Service",
                "Write name or namespace/name. A deployment that takes over a Service needs another name than that");
        }

        if (args.TakeOver is not { } source)
            return;
        object?[] ways =
            [source.Service, source.Nodes is [] ? null : source.Nodes, source.NutcrackerFile, source.Deployment];
        if (ways.Count(way => way is not null) is not 1 and var count)
        {
            found.Add(
                "RI2713", $"TakeOver has {count} of Service, Nodes, NutcrackerFile and Deployment", "it needs one",
                "Set exactly one of them");
        }

        foreach (var node in source.Nodes.Where(node => ServerPlace.Parse(node) is null))
        {
            // A URL may contain a password.
            found.Add(
                "RI2713", $"TakeOver.Nodes has \"{node.Split('@')[^1]}\"", "that is no address", "Write host:port");
        }

        if (source.Namespace is { } place)
            ValueRules.Namespace("TakeOver.Namespace", place, found);
        if (source.MaxPause < s_shortest || source.MaxPause > s_longest)
        {
            found.Add(
                "RI2713", $"TakeOver.MaxPause = {source.MaxPause}", "it must be from 1 s to 60 s",
                "Set it to less than the timeout of the clients");
        }

        if (servers is not [{ Restore: null }])
        {
            found.Add(
                "RI2714", $"TakeOver is set, and there is {(servers.Count > 1 ? "another pool" : "a restore")}",
                "a takeover fills a whole deployment", "Remove one of them. More pools can follow afterwards");
        }
    }

    private static bool IsAlias(string alias) => AliasRoutes.PlaceOf(alias, "default") is var (place, service)
        && Naming.IsLabel(place) && Naming.IsServiceName(service);
}
