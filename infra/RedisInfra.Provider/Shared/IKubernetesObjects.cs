using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Provider.Shared;

/// <summary>Objects of any kind in a Kubernetes cluster.</summary>
internal interface IKubernetesObjects : IAsyncDisposable
{
    /// <inheritdoc cref="RedisInfra.Kubernetes.KubeClient.ClockOffset"/>
    TimeSpan ClockOffset { get; }

    /// <summary>Whether the cluster serves the kind in this version.</summary>
    Task<bool> IsServedAsync(string apiVersion, string kind, CancellationToken cancellationToken);

    /// <summary>The object; null when it doesn't exist.</summary>
    Task<JsonObject?> GetAsync(KubeObjectRef value, CancellationToken cancellationToken);

    /// <summary>The object without its content, which may be large; null when it doesn't exist.</summary>
    Task<JsonObject?> GetMetadataAsync(KubeObjectRef value, CancellationToken cancellationToken);

    /// <summary>
    /// The namespace's objects of a kind that match the label selector; all of them if the selector is null.
    /// </summary>
    Task<IReadOnlyList<JsonObject>> ListAsync(
        string apiVersion, string kind, string? labels, CancellationToken cancellationToken);

    /// <summary>Creates the object, or changes it to the declared one. It gets the labels of its deployment.</summary>
    Task ApplyAsync(JsonObject value, CancellationToken cancellationToken);

    /// <summary>Asks the server whether it would accept the object: a dry run.</summary>
    /// <exception cref="RedisInfra.Kubernetes.KubeException">The API server refuses the object.</exception>
    Task TryAsync(JsonObject value, CancellationToken cancellationToken);

    /// <summary>Waits until the object is ready.</summary>
    /// <exception cref="ReadinessException">It doesn't become ready.</exception>
    Task WaitAsync(
        JsonObject value, ReadinessOptions options, Action<string> report, CancellationToken cancellationToken);

    /// <inheritdoc cref="BackupJob.RunAsync"/>
    Task<LogLine> RunAsync(
        BackupJob job, string command, Action<string> report, CancellationToken cancellationToken);

    /// <inheritdoc cref="RedisInfra.Kubernetes.KubeClient.TryEvictAsync"/>
    Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken);

    /// <summary>Deletes the pod with this UID, if it exists. Another pod that has its name by now stays.</summary>
    Task DeletePodAsync(string pod, string uid, CancellationToken cancellationToken);

    /// <summary>Deletes the object, if it exists.</summary>
    Task DeleteAsync(KubeObjectRef value, CancellationToken cancellationToken);
}
