namespace RedisInfra.Model.Takeover.Planning;

/// <summary>A check of a source's clients that wasn't possible.</summary>
/// <param name="What">Completes "RedisInfra couldn't check ...".</param>
/// <param name="Why">The reason, as a clause.</param>
public sealed record UncheckedClients(string What, string Why);
