namespace RedisInfra.Model.Health.Rules;

/// <summary>What <c>up</c> does about a finding.</summary>
public enum UpAction
{
    /// <summary>It only warns: the finding is about the state of servers or nodes, and not about the objects.</summary>
    Warn,

    /// <summary>It reverts the change, after a refresh. It fails at its end if the finding is still there.</summary>
    Revert,

    /// <summary>Reverting the change may lose writes, so it only begins with the user's consent.</summary>
    RevertWithConsent,

    /// <summary>Only a person can repair this. It makes all other changes, and then fails.</summary>
    Fail,

    /// <summary>Reverting the change would delete pods or volumes, so it doesn't begin.</summary>
    Refuse,
}
