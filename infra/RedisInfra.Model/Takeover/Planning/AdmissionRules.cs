using RedisInfra.Redis.Addresses;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>Finds the clients that the NetworkPolicies of the new deployment would block.</summary>
internal sealed class AdmissionRules(ClientAdmission admission)
{
    private enum Verdict
    {
        Admitted,
        Blocked,
        BlockedIfItConnects,
        UnknownAddress,
        PodInCidr,
        UnknownNamespaceLabels,
    }

    public void Check(IEnumerable<SourceClient> clients, ClientReport report)
    {
        var verdicts = clients.ToLookup(Judge);
        report.Refuse(
            verdicts[Verdict.Blocked],
            names => $"the NetworkPolicy would block {names}, unless you add an entry to the setting clients");
        report.Warn(
            verdicts[Verdict.BlockedIfItConnects],
            names => $"the NetworkPolicy would block {names}, whose variables or arguments name the source. Add an "
                + "entry to the setting clients");
        report.Warn(
            verdicts[Verdict.UnknownAddress],
            names => $"the NetworkPolicy may block the clients at {names}, where no pod is known. Nodes and clients "
                + "outside of Kubernetes need a cidr in the setting clients, which must then name this namespace too");
        report.Warn(
            verdicts[Verdict.PodInCidr],
            names => $"only a cidr admits {names}, and some network plugins don't apply a cidr to pods. Add the "
                + "namespace to the setting clients");
        if (verdicts.Contains(Verdict.UnknownNamespaceLabels))
        {
            report.Unchecked.Add(new(
                $"whether the NetworkPolicy admits {SourceClient.Names(verdicts[Verdict.UnknownNamespaceLabels])}",
                "the RBAC permission to list namespaces is missing"));
        }
    }

    private Verdict Judge(SourceClient client)
    {
        if (admission.IsServiceOpen && !client.UsesSentinels)
            return Verdict.Admitted;

        // An address without a pod proves nothing: NAT may hide an admitted pod, and a pod's own node is never blocked.
        var isInCidr = client.Ips.Any(ip => admission.Cidrs.Any(cidr => IpText.IsInNetwork(ip, cidr)));
        if (client.Pod is not { } pod)
            return isInCidr ? Verdict.Admitted : Verdict.UnknownAddress;

        var answers = admission.Pods.Select(admitted => admitted.Contains(pod)).ToList();
        if (answers.Contains(true))
            return Verdict.Admitted;
        if (answers.Contains(null))
            return Verdict.UnknownNamespaceLabels;
        if (isInCidr)
            return Verdict.PodInCidr;
        return client.IsConnected ? Verdict.Blocked : Verdict.BlockedIfItConnects;
    }
}
