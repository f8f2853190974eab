using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisTakeoverArgs"/> and aliases.</summary>
internal static class TakeoverRules
{
    private static readonly TimeSpan s_minPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_maxPause = TimeSpan.FromSeconds(60);

    public static void Check(RedisTopologyArgs args, string name, Violations violations)
    {
        foreach (var alias in args.ServiceAliases)
            CheckAlias(alias, name, violations);
        if (args.Takeover is not { } source)
            return;
        if (args.Stopped)
        {
            violations.AddConflict(
                "Stopped", "a takeover is declared", "A takeover and its rollback need running servers.",
                "Finish the takeover and remove `Takeover` first.");
        }

        violations.Check(source.Nodes, nodes => CheckSource(source, nodes, violations));
        violations.Check(source.Namespace, ns => ValueRules.Namespace("Takeover.Namespace", ns, violations));
        violations.RequireRange(
            "Takeover.MaxPause", source.MaxPause, s_minPause, s_maxPause,
            "The pause must be shorter than the timeout of the clients.");
        if (args.Servers is not [{ Args.Restore: null }])
        {
            violations.AddConflict(
                "Takeover", args.Servers.Count > 1 ? "there are several pools" : "a restore is declared",
                "A takeover fills a whole deployment.",
                "Declare only one of the two. More pools can follow afterwards.");
        }
    }

    private static void CheckAlias(string alias, string deployment, Violations violations)
    {
        if (alias == deployment)
        {
            violations.AddInvalidName(
                "ServiceAliases", alias, "An alias can't have the name of its deployment.",
                "To take over a Service, give the deployment another name than that Service.");
        }
        else if (!IsAlias(alias))
        {
            violations.AddInvalidName(
                "ServiceAliases", alias, "An alias is the name of a Service.", "Write name or namespace/name.");
        }
    }

    private static void CheckSource(RedisTakeoverArgs source, IReadOnlyList<string> nodes, Violations violations)
    {
        const string Remedy = "Set exactly one of `Service`, `Nodes`, `NutcrackerFile` and `Deployment`.";
        object?[] sources = [source.Service, nodes is [] ? null : nodes, source.NutcrackerFile, source.Deployment];
        var count = sources.Count(declared => declared is not null);
        if (count == 0)
            violations.Add(ArgumentErrors.Missing, "Takeover", "The takeover has no source.", remedy: Remedy);
        if (count > 1)
            violations.Add(ArgumentErrors.Conflict, "Takeover", $"The takeover has {count} sources.", remedy: Remedy);
        foreach (var address in nodes.Where(text => ServerLocation.Parse(text) is null))
        {
            // A URL may contain a password, so the message only shows the part after the "@".
            violations.AddMalformed("Takeover.Nodes", address.Split('@')[^1], "an address", "Write host:port.");
        }
    }

    private static bool IsAlias(string alias)
    {
        var (ns, service) = AliasRoutes.ParseAlias(alias, "default");
        return Naming.IsLabel(ns) && Naming.IsServiceName(service);
    }
}
