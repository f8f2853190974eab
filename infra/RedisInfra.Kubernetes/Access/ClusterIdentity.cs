using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Kubernetes;

/// <summary>
/// Tells clusters apart by the uid of the ServiceAccount "default", which Kubernetes creates in each namespace. It can
/// be read with rights in that namespace alone, and doesn't change with addresses or certificates (ADR 0021).
/// </summary>
/// <param name="Context">The cluster and the namespace that were asked.</param>
/// <param name="Uid">The identity; null when the namespace or its account doesn't exist.</param>
public sealed record ClusterIdentity(KubeContext Context, string? Uid)
{
    private const string WayOut = "see docs/how-to/replaced-cluster.md";

    /// <summary>Refuses a cluster that has another identity, or none.</summary>
    /// <exception cref="DiagnosticException">RI4010.</exception>
    public void Require(string expected)
    {
        if (Uid != expected)
            throw new DiagnosticException(Mismatch(expected));
    }

    internal Diagnostic Mismatch(string expected) => new(
        "RI4010", $"namespace \"{Context.Namespace}\"",
        $"it was deployed to the cluster with the identity {expected}",
        $"context \"{Context.Name}\" ({Context.Server}) has "
        + (Uid is null ? "no such namespace, or no ServiceAccount \"default\" in it" : $"the identity {Uid}"),
        $"Select the cluster that it was deployed to. If that one was rebuilt or is gone, {WayOut}");

    /// <summary>The finding that the identity can't be read.</summary>
    /// <param name="namespace">The namespace.</param>
    /// <param name="why">The reason.</param>
    /// <param name="expected">The identity that it should have; null if none is known.</param>
    public static Diagnostic Unread(string @namespace, string why, string? expected = null) => new(
        "RI4011", $"namespace \"{@namespace}\"",
        expected is null ? "the identity of its cluster is needed" : $"its cluster must have the identity {expected}",
        $"that can't be read: {why.TrimEnd('.')}",
        "Make sure that the cluster answers, and that you may get serviceaccounts in the namespace"
        + (expected is null ? "" : $". If the cluster is gone, {WayOut}"));
}
