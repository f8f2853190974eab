namespace RedisInfra.Model.Errors;

/// <summary>
/// An observation which shows that a destructive step loses no data. Only state what was just seen: a server that is
/// unreachable, or still loads its files, is no evidence of anything.
/// </summary>
public sealed record Evidence
{
    private Evidence(string? observation) => Observation = observation;

    /// <summary>Nothing was seen that makes the step safe.</summary>
    public static Evidence None { get; } = new(observation: null);

    /// <summary>What was seen, as a clause; null for <see cref="None"/>.</summary>
    internal string? Observation { get; }

    /// <summary>The server has answered that it has no keys.</summary>
    /// <param name="server">Its name in messages.</param>
    public static Evidence SeenEmpty(string server) => new($"{server} had no keys when it was checked");

    /// <summary>Something that the step leaves alone was seen to have the same data.</summary>
    /// <param name="holder">The server or the volume that has the copy, as it is named in messages.</param>
    public static Evidence SeenCopy(string holder) => new($"{holder} had a copy of the data when it was checked");

    /// <summary>The pod runs no server, and so never has data.</summary>
    public static Evidence Proxy { get; } = new("a proxy stores no data");

    /// <summary>The pod runs a Sentinel, which gets a new configuration from its agent at every start.</summary>
    public static Evidence Sentinel { get; } = new("a Sentinel stores no data");
}
