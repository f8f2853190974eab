using RedisInfra.Contract.Rollout;

namespace RedisInfra.Model.Rollout;

/// <summary>A restart that no setting causes, but a transform or kubectl. Pure.</summary>
public static class UndeclaredRestart
{
    /// <summary>
    /// The consent to such a restart. It is a change of its own, so that a code which is left over from the last change
    /// doesn't allow it. A refusal can name its code before the data check knows of the restart.
    /// </summary>
    /// <param name="last">The consent to the last change.</param>
    public static Consent ConsentAfter(Consent last) =>
        last with { Change = Consent.Next(last.Change, ["undeclared"]) };
}
