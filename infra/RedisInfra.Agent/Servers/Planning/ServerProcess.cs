namespace RedisInfra.Agent.Servers.Planning;

/// <summary>Identifies one run of a server. The process id alone can repeat when the pod gets a new sandbox.</summary>
/// <param name="Id">The id of its process.</param>
/// <param name="Start">When the process began, in clock ticks since the machine started.</param>
public sealed record ServerProcess(int Id, long Start);
