namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>Decides which processes run in the pod of a proxy. nutcracker only reads its file when it starts.</summary>
public static class ProxyPlanner
{
    /// <summary>The next step.</summary>
    /// <param name="wanted">What was started, and what the pod mounts.</param>
    /// <param name="observed">What runs.</param>
    public static ProxyDecision Next(ProxyConfiguration wanted, ProxyObservation observed)
    {
        var state = wanted.State;
        var access = wanted.Access;
        if (state.Pools is null)
        {
            if (observed.All.Any())
                return new(ProxyStep.Stop, "processes with an unknown ring are left");

            return observed.IsUp
                ? new(ProxyStep.Ask, "the shards say which rings may be used")
                : new(ProxyStep.Wait, "the proxy's container doesn't run");
        }

        // An update only notifies proxies that are running. So the stored answers of the shards may be outdated after a
        // time in which no nutcracker ran.
        var haveAllEnded = state.Nutcrackers.Count > 0 && observed.Nutcrackers.Count == 0;
        if (!observed.IsUp || haveAllEnded)
            return new(ProxyStep.Stop, "nutcracker has ended");
        if (state.Served() is [])
        {
            var reasons = state.Pools.Select(pool => $"{pool.Name}: {pool.Closed}");
            return new(ProxyStep.Wait, $"no pool may be served: {string.Join("; ", reasons)}");
        }

        if (observed.Hangs)
            return new(ProxyStep.Stop, "the proxy doesn't answer");
        if (access.HasFront && !observed.HasHaproxy)
            return new(ProxyStep.Refuse, "the image has no haproxy, which TLS and a previous password need");
        if (state.HasFront != access.HasFront)
            return new(ProxyStep.Stop, access.HasFront ? "HAProxy is needed now" : "HAProxy isn't needed any more");
        if (!state.HasFront && state.Nutcrackers is [var only] && only.Password != access.Passwords[0])
            return new(ProxyStep.Stop, "the password has changed");
        return Start(wanted, observed) ?? Retire(wanted) ?? new(ProxyStep.Serve, "the proxy is up to date");
    }

    /// <summary>
    /// The master of a shard, if more than half of its Sentinels name it; otherwise null. So a single Sentinel that is
    /// cut off changes nothing.
    /// </summary>
    /// <param name="answers">The master that each Sentinel names; null for a Sentinel that names none.</param>
    public static string? MasterBy(IReadOnlyList<string?> answers) =>
        answers.OfType<string>().CountBy(host => host).FirstOrDefault(votes => votes.Value * 2 > answers.Count).Key;

    private static ProxyDecision? Start(ProxyConfiguration wanted, ProxyObservation observed)
    {
        var state = wanted.State;
        var known = state.Nutcrackers;
        foreach (var password in wanted.Passwords)
        {
            var process = known.FirstOrDefault(candidate => candidate.Password == password)
                ?? new(FreeNumber(known), password);
            if (!known.Contains(process) || !observed.Nutcrackers.Contains(process.Number))
                return new(ProxyStep.Start, $"{process} serves an accepted password", process);
        }

        if (!state.HasFront)
            return null;
        if (state.Haproxy is not { } id || !observed.Haproxies.Contains(id))
            return new(ProxyStep.StartFront, "HAProxy doesn't run");
        var front = wanted.Front;
        if (front == state.Front)
            return null;

        return front == observed.RefusedFront
            ? new(ProxyStep.Refuse, "HAProxy doesn't start with the new certificate: see the log of its container")
            : new(ProxyStep.StartFront, "passwords, ports or certificates have changed");
    }

    private static int FreeNumber(IReadOnlyList<Nutcracker> known) =>
        Enumerable.Range(1, known.Count + 1).Except(known.Select(process => process.Number)).First();

    /// <summary>Ending a nutcracker closes exactly the connections that have logged in with its password.</summary>
    private static ProxyDecision? Retire(ProxyConfiguration wanted) =>
        wanted.State.Nutcrackers.FirstOrDefault(process => !wanted.Passwords.Contains(process.Password)) is { } old
            ? new(ProxyStep.Retire, $"the password of {old} was withdrawn", old)
            : null;
}

/// <summary>What an agent sees in the container of a proxy.</summary>
/// <param name="IsUp">Whether the container runs.</param>
/// <param name="Nutcrackers">The process ids of nutcracker, by <see cref="Nutcracker.Number"/>.</param>
/// <param name="Haproxies">The process ids of HAProxy.</param>
public sealed record ProxyObservation(bool IsUp, ILookup<int, int> Nutcrackers, IReadOnlyList<int> Haproxies)
{
    /// <summary>Whether the image has HAProxy.</summary>
    public bool HasHaproxy { get; init; } = true;

    /// <summary>Whether the proxy hasn't answered PING for the hang timeout.</summary>
    public bool Hangs { get; init; }

    /// <summary>
    /// The content of the files with which a new HAProxy has failed to start, while an HAProxy with other files still
    /// runs; null if no start has failed.
    /// </summary>
    public string? RefusedFront { get; init; }

    /// <summary>The ids of all these processes.</summary>
    public IEnumerable<int> All => Nutcrackers.SelectMany(ids => ids).Concat(Haproxies);
}

/// <summary>A step with its reason.</summary>
/// <param name="Reason">Why, for people.</param>
/// <param name="Nutcracker">The process that the step is about.</param>
public sealed record ProxyDecision(ProxyStep Step, string Reason, Nutcracker? Nutcracker = null);

/// <summary>What the agent of a proxy does next.</summary>
public enum ProxyStep
{
    /// <summary>Nothing may be served now.</summary>
    Wait,

    /// <summary>Ask the shards which rings may be used.</summary>
    Ask,

    /// <summary>Start a nutcracker.</summary>
    Start,

    /// <summary>
    /// Start HAProxy. It inherits the listening sockets of the previous HAProxy, without closing a connection.
    /// </summary>
    StartFront,

    /// <summary>End one nutcracker.</summary>
    Retire,

    /// <summary>End all processes. Their clients must reconnect.</summary>
    Stop,

    /// <summary>The proxy can't use what the pod mounts, and keeps what it has.</summary>
    Refuse,

    /// <summary>The proxy runs with what the pod mounts.</summary>
    Serve,
}
