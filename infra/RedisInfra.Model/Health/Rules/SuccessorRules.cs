using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Recognizes a deployment whose clients a takeover has switched to a successor.</summary>
public static class SuccessorRules
{
    /// <summary>The annotation of the Secret NAME-access that names the successor after the switch.</summary>
    public const string ReplacedBy = "redisinfra.io/replaced-by";

    /// <summary>Nothing if no successor is recorded, or if somebody has lifted the fence since.</summary>
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        // The mark is on the Secret with the servers' users, which pods mount, but the declaration doesn't list.
        var successor = context.Observation.Objects.Where(found => found.Kind == Kinds.Secret)
            .Select(secret => (string?)secret.Content?["metadata"]?["annotations"]?[ReplacedBy])
            .OfType<string>().FirstOrDefault();
        if (successor is null || context.Observation.Pods.Any(IsUnfencedMaster))
            yield break;
        yield return new(HealthLevel.Ok, TakeoverErrors.NextStep.At(
            "", $"The deployment is replaced by {successor}, and refuses writes.",
            remedy: $"Only a rollback still needs it. The status of {successor} says when to remove it."));
    }

    private static bool IsUnfencedMaster(ObservedPod pod) =>
        pod.ReadInfo()?.Text("role") == "master" && pod.Agent?.Health?.MinReplicas is < WriteFence.Closed;
}
