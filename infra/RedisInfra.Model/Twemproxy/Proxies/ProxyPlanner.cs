namespace RedisInfra.Model.Twemproxy.Proxies;

/// <summary>Decides which processes run in the pod of a proxy. nutcracker only reads its file when it starts.</summary>
public static class ProxyPlanner
{
    /// <summary>Then a nutcracker with a former password ends: it couldn't log in to a shard that restarts.</summary>
    public static readonly TimeSpan RetiresAfter = TimeSpan.FromMinutes(1);

    /// <summary>The next step.</summary>
    /// <param name="wanted">What was started, and what the pod mounts.</param>
    /// <param name="seen">What runs.</param>
    /// <param name="now">The time.</param>
    public static ProxyDecision Next(ProxyConfiguration wanted, ProxyObservation seen, DateTimeOffset now)
    {
        var (state, access) = (wanted.State, wanted.Access);
        if (state.Pools is null)
        {
            return seen.All.Any() ? new(ProxyStep.Stop, "processes with an unknown ring are left")
                : seen.IsUp ? new(ProxyStep.Ask, "the shards say which rings may be used")
                : new(ProxyStep.Wait, "the proxy's container doesn't run");
        }

        // An update only tells proxies that run. So the answers of the shards are outdated once nothing has run.
        if (!seen.IsUp || (state.Nutcrackers is [_, ..] && seen.Nutcrackers.Count == 0))
            return new(ProxyStep.Stop, "nutcracker has ended: see the log of its container");
        if (state.Served() is [])
        {
            var reasons = state.Pools.Select(pool => $"{pool.Name}: {pool.Closed}");
            return new(ProxyStep.Wait, $"no pool may be served: {string.Join("; ", reasons)}");
        }

        if (seen.Hangs)
            return new(ProxyStep.Stop, "the proxy doesn't answer");
        if (access.HasFront && !seen.HasHaproxy)
            return new(ProxyStep.Refuse, "the image has no haproxy, which TLS and a previous password need");
        if (state.HasFront != access.HasFront)
            return new(ProxyStep.Stop, access.HasFront ? "HAProxy is needed now" : "HAProxy isn't needed any more");
        if (!state.HasFront && state.Nutcrackers is [var only] && only.Password != access.Passwords[0])
            return new(ProxyStep.Stop, "the password has changed");
        return Start(wanted, seen) ?? Retire(wanted, now) ?? new(ProxyStep.Serve, "it has what the pod mounts");
    }

    /// <summary>
    /// The master of a shard, if more than half of its Sentinels name it. So one that is cut off changes nothing.
    /// </summary>
    /// <param name="answers">For each Sentinel; null if it names none.</param>
    public static string? MasterBy(IReadOnlyList<string?> answers) =>
        answers.OfType<string>().CountBy(host => host).FirstOrDefault(votes => votes.Value * 2 > answers.Count).Key;

    private static ProxyDecision? Start(ProxyConfiguration wanted, ProxyObservation seen)
    {
        var (state, known) = (wanted.State, wanted.State.Nutcrackers);
        foreach (var password in wanted.Passwords)
        {
            var own = known.FirstOrDefault(one => one.Password == password)
                ?? new(Enumerable.Range(1, known.Count + 1).Except(known.Select(one => one.Number)).First(), password);
            if (!known.Contains(own) || !seen.Nutcrackers.Contains(own.Number))
                return new(ProxyStep.Start, $"{own} serves an accepted password", own);
        }

        if (!state.HasFront)
            return null;
        if (state.Haproxy is not { } id || !seen.Haproxies.Contains(id))
            return new(ProxyStep.StartFront, "it doesn't run");
        var front = wanted.Front;
        return front == state.Front ? null
            : front != seen.RefusedFront ? new(ProxyStep.StartFront, "passwords, ports or certificates have changed")
            : new(ProxyStep.Refuse, "HAProxy doesn't start with the new certificate: see the log of its container");
    }

    private static ProxyDecision? Retire(ProxyConfiguration wanted, DateTimeOffset now) =>
        wanted.State.Nutcrackers.Select(one => (wanted.Passwords.Contains(one.Password), one.RetiredAt) switch
        {
            (true, not null) =>
                new ProxyDecision(ProxyStep.Note, $"{one} has an accepted password", one with { RetiredAt = null }),
            (false, null) => new(ProxyStep.Note, $"{one} has a former password", one with { RetiredAt = now }),
            (false, { } since) when now - since >= RetiresAfter =>
                new(ProxyStep.Retire, $"the clients of {one} must use the new password", one),
            _ => null,
        }).FirstOrDefault(decision => decision is not null);
}
