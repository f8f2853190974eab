namespace RedisInfra.Agent.Backups.Planning;

/// <summary>A key of a restore that may exceed a limit of its server.</summary>
/// <param name="Name">Its name for messages.</param>
/// <param name="Type">What TYPE replies for it.</param>
/// <param name="Bytes">The size of the longest argument with which it is sent.</param>
/// <param name="Memory">The bytes that it takes in a server.</param>
public sealed record LargeKey(string Name, string Type, long Bytes, long Memory);
