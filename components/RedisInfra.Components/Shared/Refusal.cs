using System.Runtime.CompilerServices;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Refuses values that are known only later.</summary>
internal static class Refusal
{
    private static readonly ConditionalWeakTable<DeploymentInstance, TaskCompletionSource<Exception>> s_first = [];

    /// <summary>The first refusal of this program. Whoever waits for an output must also wait for this.</summary>
    public static Task<Exception> First => s_first.GetOrCreateValue(Deployment.Instance).Task;

    /// <summary>
    /// The value of <paramref name="task"/>. If the task throws, Pulumi shows the exception once, and the program ends.
    /// A plain output would throw in each resource that uses it, and Pulumi would show each of these exceptions with
    /// its stack trace. This output never becomes known instead, so none of these resources is declared.
    /// </summary>
    public static Output<T> ThrowOnce<T>(Task<T> task)
    {
        // Pulumi waits for every output, and shows the exception of this output.
        _ = Output.Create(task);
        return Output.Create(ValueAsync());

        async Task<T> ValueAsync()
        {
            await ((Task)task).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (task.Exception?.InnerException is { } refusal)
                s_first.GetOrCreateValue(Deployment.Instance).TrySetResult(refusal);
            return await (task.IsCompletedSuccessfully ? task : new TaskCompletionSource<T>().Task)
                .ConfigureAwait(false);
        }
    }
}
