namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>How a process has ended.</summary>
/// <param name="Signal">The signal that has killed it; 0 if it has ended by itself.</param>
/// <param name="ExitCode">Its exit code, if it has ended by itself.</param>
/// <param name="OomKills">
/// How many processes of its container the kernel has killed for lack of memory; null if that can't be read.
/// </param>
public sealed record ProcessEnd(int Signal, int ExitCode, long? OomKills);
