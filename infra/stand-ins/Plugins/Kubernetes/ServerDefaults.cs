using RedisInfra.Kubernetes;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// Recognises conflicts that nobody caused. API servers before 1.22 record the writer of a StatefulSet's status as an
/// owner of its claim templates, too, because the server's defaults make these differ from what was applied. Then every
/// further apply by their author conflicts with the controller manager, which doesn't care about them.
/// </summary>
internal static class ServerDefaults
{
    private const string Controllers = "kube-controller-manager";
    private const string ClaimTemplates = ".spec.volumeClaimTemplates";

    /// <summary>
    /// Whether this explains all conflicts. The field can then be taken back: the server refuses to change it anyway.
    /// </summary>
    public static bool Explain(IReadOnlyCollection<FieldConflict> conflicts) => conflicts.Count > 0
        && conflicts.All(c => c is { Manager: Controllers, Field: ClaimTemplates });
}
