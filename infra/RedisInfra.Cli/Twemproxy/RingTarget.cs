using RedisInfra.Admin.Nodes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Cli.Twemproxy;

/// <summary>A ring before and after a change, and the credentials for its servers.</summary>
/// <param name="From">The pool before the change.</param>
/// <param name="To">The pool after the change.</param>
/// <param name="Access">The credentials.</param>
/// <param name="Timeout">The limit for the whole command; null for the command's default.</param>
internal sealed record RingTarget(RingPool From, RingPool To, ClusterAccess Access, TimeSpan? Timeout)
{
    /// <exception cref="DiagnosticException">The rings don't say where keys are or belong.</exception>
    public RingChange Change()
    {
        var refusals = RingChecks.Refusals(From, To);
        return refusals.IsEmpty ? RingChange.Of(From, To) : throw new DiagnosticException(refusals);
    }

    public ClusterConnections Connect() => new(new DirectConnector(), Access);
}
