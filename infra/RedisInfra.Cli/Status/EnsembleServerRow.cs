namespace RedisInfra.Cli.Status;

/// <summary>The status of one server of a ZooKeeper ensemble. Unknown values are null.</summary>
/// <param name="Node">The name of its pod.</param>
/// <param name="Role">"leader", "follower", "observer", or "" for one that doesn't serve.</param>
/// <param name="Votes">Whether it votes.</param>
/// <param name="LagChanges">The number of changes that it is behind the leader.</param>
/// <param name="OutstandingRequests">The number of requests that wait for an answer.</param>
/// <param name="Nodes">The number of znodes that it has.</param>
/// <param name="DataBytes">The approximate size of its data.</param>
/// <param name="Version">ZooKeeper's version; "" when it isn't known.</param>
/// <param name="State">"ok", or the problem.</param>
internal sealed record EnsembleServerRow(
    string Node, string Role, bool? Votes, long? LagChanges, long? OutstandingRequests, long? Nodes, long? DataBytes,
    string Version, string State);
