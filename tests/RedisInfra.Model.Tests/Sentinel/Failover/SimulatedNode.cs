namespace RedisInfra.Model.Tests.Sentinel.Failover;

/// <summary>A pod with an agent. Times are in milliseconds.</summary>
internal abstract class SimulatedNode(SetWorld world, string host)
{
    private long _agentDownUntil, _askedAt;

    public string Host => host;
    public long CutOffUntil { get; set; }
    public bool IsPoked { get; set; }
    public int AgentKills { get; private set; }
    public bool HasAgent => Now >= _agentDownUntil;
    public virtual bool IsFrozen => false;

    protected SetWorld World => world;
    protected long Now => world.Now;

    /// <summary>Pods that are cut off hear each other, so a partition can have any two sides.</summary>
    public bool Hears(SimulatedNode other) => (Now < CutOffUntil) == (Now < other.CutOffUntil);

    public bool Reaches(SimulatedNode other) => Hears(other) && !other.IsFrozen;

    public void KillAgent(int downFor) =>
        (_agentDownUntil, AgentKills, IsPoked) = (Math.Max(_agentDownUntil, Now + downFor), AgentKills + 1, true);

    /// <summary>Whether its agent asks the others now.</summary>
    public bool Asks(bool isSettled)
    {
        if (!HasAgent || (isSettled && !IsPoked && Now < _askedAt + 10_000))
            return false;
        (IsPoked, _askedAt) = (false, Now);
        return true;
    }
}
