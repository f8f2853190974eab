// Short names for the inputs of a Drain or a Topology of each kind.
global using ClusterInputs =
    RedisInfra.Provider.Shared.TopologyInputs<RedisInfra.Model.Cluster.Topology.ClusterSpec>;
global using RingInputs =
    RedisInfra.Provider.Shared.TopologyInputs<RedisInfra.Model.Twemproxy.Ring.PoolSpec>;
global using SentinelInputs =
    RedisInfra.Provider.Shared.TopologyInputs<RedisInfra.Model.Sentinel.Declared.DeclaredSet>;
global using ZookeeperInputs =
    RedisInfra.Provider.Shared.TopologyInputs<RedisInfra.Model.Zookeeper.EnsembleSpec>;
