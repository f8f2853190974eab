using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>A stopped deployment has no pods, and still has everything that it needs to start with its data.</summary>
internal sealed class StoppedRules(Declaration declaration, Observation observation)
{
    public IEnumerable<Finding> Check()
    {
        var roster = new PodRoster(declaration, observation.Pods);
        return
        [
            .. roster.All.Select(RemainingPod),
            .. LostPvcs(roster),
            .. observation.Certificates.Where(certificate => certificate.NotAfter < observation.Time).Select(Expired),
            .. new ExclusivityRules(declaration, observation, roster).CheckServicesAndPvcs(),
            .. new RiskRules(declaration, observation, roster).Check(),
        ];
    }

    private static Finding RemainingPod(ObservedPod pod) =>
        Finding.About(pod.Name, HealthLevel.AtRisk, StopErrors.PodRemains) with { Action = UpAction.Revert };

    /// <summary>A remaining pod has its own finding, and the stop may not have annotated its PVC yet.</summary>
    private IEnumerable<Finding> LostPvcs(PodRoster roster) => (declaration.StoppedPvcs ?? [])
        .Except(roster.All.SelectMany(pod => pod.Pvcs))
        .Where(name => observation.Knows(Kinds.Pvc, name) && IsLost(observation.Find(Kinds.Pvc, name)))
        .Select(name => Finding.About($"PVC {name}", HealthLevel.AtRisk, StopErrors.PvcLost));

    private bool IsLost(ObservedObject? pvc)
    {
        if (pvc is null || !StoppedPvc.IsIntact(pvc.Content))
            return true;

        var volume = observation.Find(Kinds.Volume, (string?)pvc.Content["spec"]?["volumeName"] ?? "");
        return volume is { IsTerminating: true };
    }

    private static Finding Expired(ObservedCertificate certificate) => Finding.About(
        $"Secret {certificate.Secret}", HealthLevel.AtRisk, HealthErrors.CertificateInvalid,
        $"The certificate {certificate.Key} expired on {PodRules.Format(certificate.NotAfter)}.");
}
