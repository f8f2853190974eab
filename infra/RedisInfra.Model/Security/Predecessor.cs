namespace RedisInfra.Model.Security;

/// <summary>The deployment that a takeover replaces. Its successor inherits its passwords and its CA.</summary>
public sealed record Predecessor(string Namespace, string Name);
