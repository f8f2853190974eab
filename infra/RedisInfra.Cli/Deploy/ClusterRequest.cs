namespace RedisInfra.Cli.Deploy;

/// <summary>An operation on a stack, with everything that decides which cluster it uses.</summary>
/// <param name="Operation">"up", "preview", "refresh" or "destroy".</param>
/// <param name="Kubeconfig">The kubeconfig in the stack's configuration; null: none.</param>
/// <param name="Context">The context in the stack's configuration; null: none.</param>
/// <param name="Yes">Whether --yes was given: nothing is asked.</param>
/// <param name="MayAsk">Whether there is a terminal to ask at.</param>
/// <param name="Report">Shows the user one line.</param>
internal sealed record ClusterRequest(
    string Operation, string? Kubeconfig, string? Context, bool Yes, bool MayAsk, Action<string> Report)
{
    /// <summary>Whether the user has said that objects of a cluster that doesn't answer may be forgotten.</summary>
    public bool ForgetsUnreachable { get; init; }

    /// <summary>Whether this is the stack of README's first command, which people run just to try RedisInfra.</summary>
    public bool IsDevStackOfClone { get; init; }

    /// <summary>Whether the stack's configuration names a cluster. In that case no other cluster is used.</summary>
    public bool IsExplicit => Kubeconfig is not null || Context is not null;
}
