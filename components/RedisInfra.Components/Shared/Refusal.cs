using Pulumi;

namespace RedisInfra.Components;

/// <summary>Refuses values that are known only later.</summary>
internal static class Refusal
{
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
            return await (task.IsCompletedSuccessfully ? task : new TaskCompletionSource<T>().Task)
                .ConfigureAwait(false);
        }
    }
}
