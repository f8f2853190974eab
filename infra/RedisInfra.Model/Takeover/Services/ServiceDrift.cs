using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Services;

/// <summary>A switched Service that somebody has since changed or deleted.</summary>
/// <param name="Service">The Service, as "namespace/name".</param>
/// <param name="Diversion">The other servers to which it leads; null if it leads to none that run.</param>
/// <param name="Version">The resourceVersion of the Service; null if the Service was deleted.</param>
public sealed record ServiceDrift(string Service, DivertedAlias? Diversion, string? Version = null);

/// <summary>
/// A Service of a deployment that now leads to other servers, for example because Helm has reverted it. Switching it
/// back leaves behind what clients have written there.
/// </summary>
/// <param name="Service">The Service, as "namespace/name".</param>
/// <param name="Targets">The pods, addresses or DNS names to which it leads.</param>
/// <param name="Version">
/// The resourceVersion of the Service. A consent code depends on it, so it doesn't allow the next such switch.
/// </param>
public sealed record DivertedAlias(string Service, IReadOnlyList<string> Targets, string Version)
{
    /// <summary>What the switch does, for the effects of a preview.</summary>
    public string Loss => $"all that clients have written to {Amounts.List(Targets)} through {Service}";

    /// <param name="where">The deployment in messages.</param>
    public Diagnostic Describe(string where) => TakeoverErrors.BothSidesWritable.At(
        where, $"The Service {Service} leads to {Amounts.List(Targets)} instead of this deployment.");

    /// <summary>The refusal of the switch; null if it is allowed.</summary>
    /// <param name="where">The deployment in messages.</param>
    /// <param name="allowed">The argument AllowDataLoss.</param>
    public Diagnostic? Refusal(string where, string allowed)
    {
        var consent = new Consent(allowed, Consent.Next(Version, [Service]));
        return consent.Refusal(new Risk(RiskKind.Loss, Describe(where)) { Loss = Loss });
    }
}
