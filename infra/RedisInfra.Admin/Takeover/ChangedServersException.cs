namespace RedisInfra.Admin.Takeover;

/// <summary>A copy must start again: a master has changed, or all keys of one have.</summary>
internal sealed class ChangedServersException(string message) : Exception(message);
