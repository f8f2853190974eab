namespace RedisInfra.Bench.Cluster;

/// <summary>What the measurements of moving slots have in common.</summary>
/// <param name="Keys">The number of keys, of 100 bytes each.</param>
/// <param name="Runs">How often each side is measured.</param>
/// <param name="Build">The folder with Bench.dll.</param>
/// <param name="Say">Receives each result.</param>
internal sealed record SlotBenchOptions(int Keys, int Runs, string Build, Action<string> Say);
