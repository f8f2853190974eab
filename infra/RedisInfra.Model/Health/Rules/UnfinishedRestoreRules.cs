using RedisInfra.Contract.Backups;
using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Every restore that has begun has finished.</summary>
internal static class UnfinishedRestoreRules
{
    public static IEnumerable<Finding> Find(HealthContext context) => context.Observation.UnfinishedRestores
        .Select(restore => new Finding(HealthLevel.Failing, RestoreSecret.Unfinished(restore.Name, restore.Summary)));
}
