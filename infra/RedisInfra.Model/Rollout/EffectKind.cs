namespace RedisInfra.Model.Rollout;

/// <summary>The kinds of effects that a preview shows, in the order of their importance.</summary>
public enum EffectKind
{
    /// <summary>Keys are deleted or evicted, or clients no longer find them.</summary>
    DataLoss,

    /// <summary>Something couldn't be checked, so any other effect may be missing.</summary>
    Unknown,

    /// <summary>Data moves, is restored, or stays behind on volumes that are kept.</summary>
    Data,

    /// <summary>Applications can't connect until they have a new password or trust a new CA.</summary>
    Lockout,

    /// <summary>All pods of a deployment stop.</summary>
    Stop,

    /// <summary>A stopped deployment starts.</summary>
    Start,

    /// <summary>Pods restart.</summary>
    Restart,

    /// <summary>Pods get more memory or CPU without a restart.</summary>
    Resize,

    /// <summary>An object is deleted and created again.</summary>
    Replace,

    /// <summary>Something was changed by hand.</summary>
    Drift,

    /// <summary>The deployment is already failing or at risk. <c>--fail-on drift</c> includes this.</summary>
    Health,

    /// <summary>A backup is taken before the change.</summary>
    Backup,
}
