using RedisInfra.Kubernetes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// What <see cref="ClusterChooser"/> needs from this machine: its kubeconfig, the lab, and the terminal.
/// </summary>
internal interface ILocalMachine
{
    /// <summary>
    /// Whether the user has a kubeconfig: KUBECONFIG names one that isn't the lab's, or kubectl's default file exists.
    /// </summary>
    bool HasKubeconfig { get; }

    /// <summary>Only a clone of the repository has the lab. The installed .NET tool doesn't.</summary>
    bool CanUseLab { get; }

    /// <summary>The path of the lab's kubeconfig.</summary>
    string LabKubeconfig { get; }

    /// <summary>The current context of the user's kubeconfig, without connecting; null if there is none.</summary>
    Task<KubeContext?> FindCurrentContextAsync(CancellationToken cancellationToken);

    /// <summary>Asks the target's API server for its version, with the user's credentials.</summary>
    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">RI4002 to RI4006.</exception>
    Task<KubeContext> ReachAsync(KubeTarget target, CancellationToken cancellationToken);

    Task<bool> IsLabUpAsync(CancellationToken cancellationToken);

    /// <summary>The reason why this machine can't run a lab; null when it can.</summary>
    Task<Diagnostic?> FindLabObstacleAsync(CancellationToken cancellationToken);

    /// <summary>Creates and starts the lab.</summary>
    Task<bool> StartLabAsync(Action<string> report, CancellationToken cancellationToken);

    /// <summary>Makes the lab this process's default cluster.</summary>
    void UseLab();

    Task<bool> AskAsync(string question, CancellationToken cancellationToken);
}
