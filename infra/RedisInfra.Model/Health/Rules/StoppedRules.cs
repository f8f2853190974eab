using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>A stopped deployment has no pods, and still has everything that it needs to start with its data.</summary>
internal static class StoppedRules
{
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        var now = context.Observation.Time;
        return
        [
            .. context.Roster.All.Select(RemainingPod),
            .. LostPvcs(context),
            .. context.Observation.Certificates.Where(certificate => certificate.NotAfter < now).Select(Expired),
        ];
    }

    private static Finding RemainingPod(ObservedPod pod) =>
        Finding.About(pod.Name, HealthLevel.AtRisk, StopErrors.PodRemains) with { Action = UpAction.Revert };

    /// <summary>A remaining pod has its own finding, and the stop may not have annotated its PVC yet.</summary>
    private static IEnumerable<Finding> LostPvcs(HealthContext context) => (context.Declaration.StoppedPvcs ?? [])
        .Except(context.Roster.All.SelectMany(pod => pod.Pvcs))
        .Where(name => context.Observation.Knows(Kinds.Pvc, name) && IsLost(context.Observation, name))
        .Select(name => Finding.About($"PVC {name}", HealthLevel.AtRisk, StopErrors.PvcLost));

    private static bool IsLost(Observation observation, string name)
    {
        var pvc = observation.Find(Kinds.Pvc, name);
        if (pvc is null || !StoppedPvc.IsIntact(pvc.Content))
            return true;

        var volume = observation.Find(Kinds.Volume, (string?)pvc.Content["spec"]?["volumeName"] ?? "");
        return volume is { IsTerminating: true };
    }

    private static Finding Expired(ObservedCertificate certificate) => Finding.About(
        $"Secret {certificate.Secret}", HealthLevel.AtRisk, HealthErrors.CertificateInvalid,
        $"The certificate {certificate.Key} expired on {PodRules.Format(certificate.NotAfter)}.");
}
