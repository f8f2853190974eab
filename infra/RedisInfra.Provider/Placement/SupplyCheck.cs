using Pulumi;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Placement;

/// <summary>
/// Warns before a deployment is created or scaled if no placement of its pods can be safe. It refuses nothing, because
/// a laptop has only one node, and because an autoscaler may add nodes.
/// </summary>
internal sealed class SupplyCheck(ProviderEnvironment environment, EngineLog log)
{
    public async Task WarnAsync(
        Urn urn, PropertyBag oldInputs, PropertyBag newInputs, CancellationToken cancellationToken)
    {
        if (newInputs.Read<Declaration>(Declaration.InputName) is not { Redundancy: { } redundancy } target)
            return;
        // If the groups stay as they are, their real placement is judged instead.
        if (oldInputs.Read<Declaration>(Declaration.InputName)?.HasSameGroupsAs(target) is true)
            return;
        if (newInputs.ReadKnown<PreflightSpec>(SpecJson.InputName)?.Scheduling is not { } scheduling)
            return;
        if (KubernetesSettings.In(newInputs) is not { Namespace.Length: > 0 } settings)
            return;

        // The other checks of the preflight report a Kubernetes cluster that doesn't answer.
        var nodes = await environment.AskAsync(
            settings, Timeouts.Preview, (client, deadline) => client.ReadNodesAsync(deadline), cancellationToken);
        if (nodes is null)
            return;

        var findings = new SupplyFindings(redundancy, nodes.SupplyOf(nodes.UsableBy(scheduling))).Check();
        foreach (var (_, message) in Finding.Summarize(findings.Where(finding => finding.Level != HealthLevel.Ok)))
            await log.WarnAsync(urn, $"{message}");
    }
}
