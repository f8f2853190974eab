namespace RedisInfra.Model.Servers;

/// <summary>One run of a server. The id alone can repeat, when the pod gets a new sandbox.</summary>
/// <param name="Id">The id of its process.</param>
/// <param name="Start">When the process began, in clock ticks since the machine started.</param>
public sealed record ServerProcess(int Id, long Start);
