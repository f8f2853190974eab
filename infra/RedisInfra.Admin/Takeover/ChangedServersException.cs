namespace RedisInfra.Admin.Takeover;

/// <summary>The copy must start again, because a master has changed, moved slots or lost all its keys.</summary>
internal sealed class ChangedServersException(string message) : Exception(message);
