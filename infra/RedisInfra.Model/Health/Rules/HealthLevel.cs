namespace RedisInfra.Model.Health.Rules;

/// <summary>The health of a deployment. The highest level among its findings counts.</summary>
public enum HealthLevel
{
    /// <summary>Everything that is declared exists and works. A finding with this level is only a note.</summary>
    Ok,

    /// <summary>The deployment serves, but one ordinary event would cost data or service.</summary>
    AtRisk,

    /// <summary>Something couldn't be checked, so the deployment may be failing.</summary>
    Unknown,

    /// <summary>Some clients get errors or wrong data now.</summary>
    Failing,
}
