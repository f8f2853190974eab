using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Model.Health.Observed;

/// <summary>The answer of a ZooKeeper server.</summary>
/// <param name="Text">Its answers to srvr and mntr; "" if it doesn't answer.</param>
public sealed record EnsembleAnswer(ZookeeperServer Server, ZookeeperRole Role, string Text);
