using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Leftovers;

/// <summary>Decides whether a deployment can do without the installation that it has taken over.</summary>
public static class FinishReadiness
{
    /// <summary>The refusal, followed by the findings that cause it; empty if the old servers may be removed.</summary>
    /// <param name="findings">What <c>status</c> reports of the deployment and its takeover.</param>
    public static IReadOnlyList<Diagnostic> Check(string name, TakeoverStage? stage, IEnumerable<Finding> findings)
    {
        if (stage is TakeoverStage.Finished)
            return [];
        if (stage is not (TakeoverStage.Switched or TakeoverStage.Finishing))
            return [FinishErrors.TooEarly.At(name, "The clients aren't switched to this deployment.")];

        var faults = findings.Where(finding => finding.Level is HealthLevel.Failing or HealthLevel.Unknown)
            .Select(finding => finding.ToDiagnostic()).ToArray();
        if (faults.Length == 0)
            return [];
        return [FinishErrors.TooEarly.At(name, "The deployment is failing, or couldn't be checked."), .. faults];
    }
}
