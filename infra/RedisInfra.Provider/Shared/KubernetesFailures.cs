using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>How resources that manage Kubernetes objects handle errors of the API server.</summary>
internal static class KubernetesFailures
{
    /// <summary>Turns an error of the API server into a finding.</summary>
    /// <param name="failure">What such an error means, for example "The Secret couldn't be deleted".</param>
    public static async Task ExplainAsync(string where, string failure, Func<Task> requests)
    {
        try
        {
            await requests();
        }
        catch (KubeException exception)
        {
            // A failed request says nothing about the objects, so it counts as unreachable and not as refused.
            var text = $"{failure}: {exception.Message.TrimEnd('.')}.";
            throw new UnreachableException(KubernetesErrors.RequestFailed.At(where, text));
        }
    }

    /// <summary>
    /// Deletes objects after the workloads that used them. An unreachable cluster isn't an error here: in that case the
    /// engine only gets this far if the user has told it to forget the workloads.
    /// </summary>
    public static async Task CleanUpAsync(
        this ProviderEnvironment environment, KubernetesSettings kubernetes, Func<IKubeClient, Task> delete,
        Func<FailureReason, Task> unreachable, CancellationToken cancellationToken)
    {
        IKubeClient client;
        try
        {
            client = await environment.OpenKubernetes(kubernetes, cancellationToken);
        }
        catch (UnreachableException exception)
        {
            await unreachable(FailureReason.From(exception));
            return;
        }

        await delete(client);
    }
}
