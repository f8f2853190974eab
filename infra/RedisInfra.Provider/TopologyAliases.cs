// Short names for the inputs of a Drain or a Topology of each kind.
global using ClusterInputs =
    RedisInfra.Provider.Topologies.TopologyInputs<RedisInfra.Model.Cluster.Topology.ClusterSpec>;
global using RingInputs =
    RedisInfra.Provider.Topologies.TopologyInputs<RedisInfra.Model.Twemproxy.Ring.PoolSpec>;
global using SentinelInputs =
    RedisInfra.Provider.Topologies.TopologyInputs<RedisInfra.Model.Sentinel.Declared.DeclaredSet>;
global using ZookeeperInputs =
    RedisInfra.Provider.Topologies.TopologyInputs<RedisInfra.Model.Zookeeper.EnsembleSpec>;
