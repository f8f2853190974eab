using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Secrets;

/// <summary>The result of a script in a pod.</summary>
/// <param name="Pod">The pod's name.</param>
/// <param name="Code">The exit code.</param>
/// <param name="Said">Its output on one line, or the reason why there is none.</param>
internal sealed record PodAnswer(string Pod, int Code, string Said)
{
    /// <summary>The pod did what it was asked to do, or doesn't run any more.</summary>
    public const int Done = 0;

    /// <summary>Redis refuses a user.</summary>
    public const int Refused = 1;

    /// <summary>The pod, its server or its kubelet didn't answer.</summary>
    public const int Silent = 2;

    /// <summary>What the scripts print when their pod has the new files, but no process that accepts clients.</summary>
    private static readonly string[] s_noServer =
        ["Connection refused", "the proxy is starting", "not served: ", "HAProxy does not answer"];

    /// <summary>Whether the pod is ready. One that isn't may need an update to work again.</summary>
    public bool IsReady { get; init; }

    /// <summary>Whether the script ran and found no server: its container waits, for example for a master.</summary>
    public bool HasNoServer { get; init; }

    /// <summary>The reason why the pod didn't do it.</summary>
    public string Why => Said == "" ? "its server doesn't answer" : Said;

    /// <summary>The answer of a script that has ended.</summary>
    public static PodAnswer Of(PodState pod, int code, string said) =>
        new(pod.Name, code, said.Trim().ReplaceLineEndings("; "))
        {
            IsReady = pod.IsReady,
            HasNoServer = !pod.IsReady && code == Silent && s_noServer.Any(said.Contains),
        };
}
