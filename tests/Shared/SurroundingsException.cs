namespace RedisInfra.Tests;

/// <summary>What a test needs has failed, such as the lab or a port. The test gets a second try.</summary>
internal sealed class SurroundingsException(string message) : Exception(message);
