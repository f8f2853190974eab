using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes;

/// <summary>
/// Tells clusters apart by the uid of the ServiceAccount "default", which Kubernetes creates in each namespace. It can
/// be read with permissions for that namespace, and doesn't change with addresses or certificates (ADR 0021).
/// </summary>
/// <param name="Context">The cluster and the namespace that were asked.</param>
/// <param name="Uid">The identity; null when the namespace or its account doesn't exist.</param>
public sealed record ClusterIdentity(KubeContext Context, string? Uid)
{
    /// <summary>Refuses a cluster that has another identity, or none.</summary>
    /// <exception cref="DiagnosticException">RI4010.</exception>
    public void Require(string expected)
    {
        if (Uid != expected)
            throw new DiagnosticException(Mismatch(expected));
    }

    internal Diagnostic Mismatch(string expected)
    {
        var found = Uid is null ? "no such namespace, or no ServiceAccount \"default\" in it" : $"the identity {Uid}";
        return KubernetesErrors.OtherCluster.At(
            $"namespace \"{Context.Namespace}\"",
            $"The deployment is in the cluster with the identity {expected}, and context \"{Context.Name}\" "
            + $"({Context.Server}) has {found}.");
    }

    /// <summary>The finding that the identity can't be read.</summary>
    /// <param name="namespace">The namespace.</param>
    /// <param name="why">The reason.</param>
    /// <param name="expected">The identity that it should have; null if none is known.</param>
    public static Diagnostic Unread(string @namespace, string why, string? expected = null)
    {
        var where = $"namespace \"{@namespace}\"";
        var text = $"The identity of the Kubernetes cluster can't be read: {why.TrimEnd('.')}.";
        if (expected is null)
            return KubernetesErrors.UnknownIdentity.At(where, text);
        return KubernetesErrors.UnknownIdentity.At(
            where, text, cause: $"The deployment is in the cluster with the identity {expected}.",
            remedy: $"{KubernetesErrors.UnknownIdentity.Remedy} If the cluster is gone, see "
                + "docs/runbooks/lost-state.md#the-kubernetes-cluster-was-replaced.");
    }
}
