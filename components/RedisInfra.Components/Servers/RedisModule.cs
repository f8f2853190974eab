namespace RedisInfra.Components;

/// <summary>A module in the image. The modules in the official images of Redis 8 are always loaded.</summary>
/// <param name="Path">The file of the module: an absolute path without spaces and quotes.</param>
/// <param name="Args">The arguments of the module, on one line; none unless set.</param>
public sealed record RedisModule(string Path, string Args = "");
