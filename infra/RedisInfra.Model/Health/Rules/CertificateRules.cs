using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Clients that connect as the deployment tells them accept the certificate of its servers.</summary>
internal static class CertificateRules
{
    public static IEnumerable<Finding> Find(HealthContext context) =>
        context.Observation.ServedCertificates.SelectMany(certificate => Check(context, certificate));

    private static IEnumerable<Finding> Check(HealthContext context, ServedCertificate certificate)
    {
        var unmatched = context.Observation.BindingHosts.Union(ZookeeperHosts(context))
            .Where(host => !certificate.DnsNames.Any(name => Matches(name, host))).ToList();
        if (unmatched.Count > 0)
            yield return Refused($"The servers' certificate isn't valid for {Amounts.List(unmatched)}.");
        if (!certificate.SecretsWithOtherCa.IsEmpty)
        {
            var secrets = Amounts.List(certificate.SecretsWithOtherCa);
            yield return Refused($"The servers' certificate isn't signed by the CA in these Secrets: {secrets}.");
        }

        Finding Refused(string text) =>
            Finding.About(
                $"Secret {certificate.Secret}", HealthLevel.Failing, HealthErrors.CertificateInvalid,
                text,
                remedy: "If the certificate is your own or from an issuer, see docs/how-to/secure.md#tls. "
                    + "Otherwise run `redisinfra up`, which restores the generated certificate.");
    }

    /// <summary>An ensemble has no binding. Its servers are reached by the names of their pods.</summary>
    private static IEnumerable<string> ZookeeperHosts(HealthContext context)
    {
        foreach (var pod in context.Roster.Declared.Where(pod => pod.Container == ServerContainers.Zookeeper))
        {
            var set = context.Observation.Find(Kinds.StatefulSet, pod.Workload ?? "")?.Content;
            if (set?["spec"]?["serviceName"] is { } service && set["metadata"]?["namespace"] is { } ns)
                yield return $"{pod.Name}.{service}.{ns}.svc";
        }
    }

    /// <summary>
    /// The host ends with ".svc". The name may go on with the cluster's domain, as in the connection string.
    /// </summary>
    private static bool Matches(string name, string host)
    {
        var firstLabel = host.Split('.')[0];
        var exactName = name.StartsWith("*.", StringComparison.Ordinal) ? firstLabel + name[1..] : name;
        return $"{exactName}.".StartsWith($"{host}.", StringComparison.OrdinalIgnoreCase);
    }
}
