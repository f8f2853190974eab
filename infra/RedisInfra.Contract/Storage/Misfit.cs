namespace RedisInfra.Contract.Storage;

/// <summary>A reason why a data folder doesn't fit a member.</summary>
/// <param name="Reason">A clause about "the folder".</param>
public sealed record Misfit(MisfitKind Kind, string Reason);
