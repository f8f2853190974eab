using System.Collections.Immutable;
using Pulumi.Experimental;
using Pulumi.Hosting;

namespace Pulumi;

public sealed partial class Deployment
{
    /// <summary>The program failed and the reason was already shown.</summary>
    internal const int ExitFailureShown = 32;

    public static Task<int> RunAsync(Action action) => RunAsync(() =>
    {
        action();
        return ImmutableDictionary<string, object?>.Empty;
    });

    public static Task<int> RunAsync(Func<IDictionary<string, object?>> func) =>
        RunAsync(() => Task.FromResult(func()));

    public static Task<int> RunAsync(Func<Task> func) => RunAsync(async () =>
    {
        await func().ConfigureAwait(false);
        return (IDictionary<string, object?>)ImmutableDictionary<string, object?>.Empty;
    });

    public static Task<int> RunAsync(Func<Task<IDictionary<string, object?>>> func, StackOptions? options = null) =>
        RunAsync(HostContext.OfRun(), () => new Stack(func, options));

    public static Task<int> RunAsync<TStack>() where TStack : Stack, new() =>
        RunAsync(HostContext.OfRun(), () => RegisterOutputsOf(new TStack()));

    /// <summary>
    /// Runs a part of another program's stack. As in the official SDK, a failed task is only noticed after
    /// <paramref name="func"/> has ended.
    /// </summary>
    internal static async Task<T> RunInlineAsync<T>(HostContext context, Func<Task<T>> func)
    {
        var deployment = Start(context);
        var result = await func().ConfigureAwait(false);
        var failures = await deployment.Tasks.IdleAsync().ConfigureAwait(false);
        return failures.Count == 0 ? result : throw failures[0];
    }

    private static Stack RegisterOutputsOf(Stack stack)
    {
        stack.RegisterPropertyOutputs();
        return stack;
    }

    // Asynchronous, so that Instance is reset when this returns.
    private static async Task<int> RunAsync(HostContext context, Func<Stack> create) =>
        await Start(context).RunAsync(create).ConfigureAwait(false);

    private static Deployment Start(HostContext context)
    {
        if (s_instance.Value is not null)
            throw new InvalidOperationException("A program can't start another one: 'Run' was called twice.");
        var deployment = new Deployment(context);
        s_instance.Value = new(deployment);
        return deployment;
    }

    private async Task<int> RunAsync(Func<Stack> create)
    {
        try
        {
            _ = create();
        }
        catch (Exception e)
        {
            Tasks.Add(Task.FromException(e));
        }

        var failures = await Tasks.IdleAsync().ConfigureAwait(false);
        if (failures.Count == 0)
            return Logger.HasErrors ? 1 : 0;

        var shown = false;
        foreach (var failure in failures)
            shown |= await ShowAsync(failure).ConfigureAwait(false);
        return shown ? ExitFailureShown : 1;
    }

    private async Task<bool> ShowAsync(Exception failure)
    {
        if (failure is HostStoppedException)
            return true;
        if (failure is LogException)
        {
            await Console.Error.WriteLineAsync(failure.ToString()).ConfigureAwait(false);
            return false;
        }

        var (message, resource) = failure switch
        {
            RunException => (failure.Message, null),
            ResourceException e => (e.HideStack ? e.Message : StackTraces.Describe(e), e.Resource),
            _ => ($"Running the program failed with an unhandled exception:\n{StackTraces.Describe(failure)}", null),
        };
        await Logger.LogAsync(LogSeverity.Error, message, resource).ConfigureAwait(false);
        return true;
    }
}
