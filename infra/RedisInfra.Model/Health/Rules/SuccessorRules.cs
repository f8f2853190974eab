using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Recognizes a deployment whose clients a takeover has switched to a successor.</summary>
internal static class SuccessorRules
{
    /// <summary>Null if no successor is recorded, or if somebody has lifted the fence since.</summary>
    public static Finding? FindReplacement(Declaration declaration, Observation observation)
    {
        var successor = declaration.OfKind(Kinds.Secret)
            .Select(declared => observation.Find(Kinds.Secret, declared.Name)?.Content)
            .Select(secret => (string?)secret?["metadata"]?["annotations"]?[ApplicationSecrets.ReplacedBy])
            .OfType<string>().FirstOrDefault();
        if (successor is null || observation.Pods.Any(IsUnfencedMaster))
            return null;
        return new(HealthLevel.Ok, TakeoverErrors.NextStep.At(
            "", $"The deployment is replaced by {successor}, and refuses writes.",
            remedy: $"Only a rollback still needs it. The status of {successor} says when to remove it."));
    }

    private static bool IsUnfencedMaster(ObservedPod pod) =>
        pod.ReadInfo()?.Text("role") == "master" && pod.Agent?.Health?.MinReplicas is < WriteFence.Closed;
}
