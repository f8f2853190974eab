namespace RedisInfra.Cli.Status;

/// <summary>The status of a single server.</summary>
/// <param name="Ok">Whether its pod is ready, it answers, and its persistence works.</param>
/// <param name="Endpoint">Its address for clients: "host:port".</param>
/// <param name="PodsReady">The number of its pods that are ready: at most one.</param>
/// <param name="Keys">The number of keys that it has; null when it doesn't answer.</param>
/// <param name="MemoryBytes">used_memory; null when it doesn't answer.</param>
/// <param name="Persistence">The state of its persistence; "" when it doesn't answer.</param>
/// <param name="State">"ok", or the problem.</param>
internal sealed record ServerStatus(
    string Name, bool Ok, string Endpoint, int PodsReady, long? Keys, long? MemoryBytes, string Persistence,
    string State);
