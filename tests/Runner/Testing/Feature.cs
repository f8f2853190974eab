namespace RedisInfra.Runner.Testing;

/// <summary>A part of RedisInfra whose tests run together: <c>redisinfra test NAME</c>.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Description">What its tests cover.</param>
/// <param name="Folders">The names of the folders that have its tests, in any project.</param>
internal sealed record Feature(string Name, string Description, IReadOnlyList<string> Folders);
