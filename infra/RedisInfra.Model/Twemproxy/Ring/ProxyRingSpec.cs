using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The input record of the Drain of proxies in front of servers that they don't own.</summary>
/// <param name="Name">The name of the component.</param>
/// <param name="Servers">The servers, with complete hosts.</param>
/// <param name="Hash">The hash for keys.</param>
/// <param name="Distribution">The way in which a hash chooses a server.</param>
public sealed record ProxyRingSpec(
    string Name, ImmutableArray<RingServer> Servers, RingHash Hash, RingDistribution Distribution)
    : ITopologySpec<ProxyRingSpec>
{
    /// <inheritdoc/>
    public static string Kind => "proxies";

    /// <inheritdoc cref="PoolSpec.HashTag"/>
    public string? HashTag { get; init; }

    public RingPool Ring => new(Name, Servers) { Hash = Hash, Distribution = Distribution, HashTag = HashTag ?? "" };

    /// <inheritdoc/>
    public string Where => $"proxies \"{Name}\"";

    /// <inheritdoc/>
    public IEnumerable<string> Pods => [];

    /// <inheritdoc/>
    public ProxyRingSpec WithDomain(string domain) => this;

    /// <summary>
    /// What clients lose when the proxies roll from the old ring to this ring; null if it is the same.
    /// </summary>
    public Risk? LossSince(ProxyRingSpec old)
    {
        var moved = Servers.Where(server => old.Servers.Any(
            former => former.Name == server.Name && former.Endpoint != server.Endpoint));
        var differences = RingForecast.Differences(old.Ring, Ring)
            .AddRange(RingForecast.Describe("at another address", moved.Select(server => server.Name)));
        if (differences.IsEmpty)
            return null;

        // A name at another address may be another server, and nothing here can tell.
        var percent = RingForecast.Percent(old.Ring, Ring, identityOf: server => server.Endpoint);
        var share = string.Create(CultureInfo.InvariantCulture, $"about {percent} % of the keys");
        var finding = TwemproxyErrors.RingChangeRefused.At(
            Where, $"The ring changes: {string.Join("; ", differences)}.",
            cause: $"Then {share} map to another server, and they aren't moved there. While the proxies roll, both "
                + "rings serve, so clients can read outdated values, and write to the server that they are leaving.",
            remedy: "Roll back the change, or use TwemproxyPool, which moves keys.");
        return new Risk(RiskKind.Loss, finding) { Loss = $"access to {share}" };
    }
}
