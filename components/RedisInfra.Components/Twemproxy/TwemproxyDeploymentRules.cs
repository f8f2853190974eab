using System.Collections.Immutable;
using System.Text.RegularExpressions;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="TwemproxyDeploymentArgs"/>.</summary>
internal static partial class TwemproxyDeploymentRules
{
    public static Violations Check(string resourceName, TwemproxyDeploymentArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        ValueRules.ComponentName(name, $"{name}-proxy", violations);
        RedisPodRules.Check(args, violations);
        violations.Check(args.Servers, servers => CheckServers(servers, violations));
        if (args is { Password: null, PasswordSecret: null })
        {
            violations.AddMissing(
                "Password", "The proxies log in at the servers with it.",
                "Set `Password` or `PasswordSecret`. For servers without a password, set `Password` to \"\".");
        }

        new PasswordRules(allowsWeak: true, violations).OfDefaultUser("Password", args.Password);
        RingRules.CheckRing("Ring.", args.Ring, violations);
        TwemproxyPoolRules.CheckProxy(args.Proxy, violations);
        ServiceRules.Check("Service", args.Service, violations);
        MonitoringRules.Check(args.Monitoring, violations);
        ValueRules.AllowDataLoss("AllowDataLoss", args.AllowDataLoss, violations);
        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string resourceName, TwemproxyDeploymentArgs args)
    {
        var violations = new Violations(Where(resourceName));
        RingRules.WarnOfRing("Ring.", args.Ring, keepsData: !args.Cache, violations);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy.Image, violations);
        return violations;
    }

    /// <summary>Reads an entry of the servers; null if it is malformed.</summary>
    public static RingServer? Parse(string name, string address)
    {
        if (!ServerName().IsMatch(name) || Address().Match(address) is not { Success: true } match)
            return null;
        var line = match.Groups["weight"].Success ? address : $"{address}:1";
        return RingServerText.Read($"{line} {name}", out _);
    }

    private static void CheckServers(ImmutableDictionary<string, string> servers, Violations violations)
    {
        violations.RequireRange("Servers", servers.Count, 1, ShardLayout.MaxCount, "That is the number of servers.");
        foreach (var (name, address) in servers.OrderBy(server => server.Key, StringComparer.Ordinal))
        {
            var argument = $"Servers[\"{name}\"]";
            if (Parse(name, address) is { } server)
            {
                violations.RequireRange(argument, server.Weight, 1, TwemproxyDefaults.MaxWeight, "That is its weight.");
                continue;
            }

            // A URL may contain a password, so the message only shows the part after the "@".
            violations.AddMalformed(
                argument, address.Split('@')[^1], "the address of a server with a valid name",
                "Write host:port or host:port:weight, with a full DNS name or an IPv4 address. A name has only "
                + "letters, digits, and inner hyphens, dots, colons and underscores.");
        }
    }

    private static string Where(string name) => $"{nameof(TwemproxyDeployment)} \"{name}\"";

    [GeneratedRegex(@"^[A-Za-z0-9]([\w.:-]*[A-Za-z0-9])?\z", RegexOptions.ECMAScript)]
    private static partial Regex ServerName();

    /// <summary>The host needs a dot: to a proxy's agent, any other name is a shard with replicas.</summary>
    [GeneratedRegex(@"^[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+\.?:[0-9]+(?<weight>:[0-9]+)?\z")]
    private static partial Regex Address();
}
