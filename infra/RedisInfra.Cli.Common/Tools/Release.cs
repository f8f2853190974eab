namespace RedisInfra.Cli.Common.Tools;

/// <summary>Where the makers of a tool publish it.</summary>
/// <param name="Url">The base URL of all releases.</param>
/// <param name="MirrorVariable">The environment variable that replaces the base URL.</param>
/// <param name="FileOf">The download that contains a program.</param>
internal sealed record Release(string Url, string MirrorVariable, Func<string, ReleaseFile> FileOf);
