using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Status;

/// <summary>
/// Repeats the check of a stack. If a check fails or is late, the status becomes "unknown", so that an old "ok" never
/// stays on the screen.
/// </summary>
internal sealed class StatusWatcher(Func<CancellationToken, Task<StackStatus>> read, TimeProvider time)
{
    /// <summary>The pause between two checks.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The duration of a check after which the previous result is withdrawn.</summary>
    public TimeSpan LateAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The duration after which a check is given up, so that the next check can begin.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(3);

    /// <summary>Shows each status until the cancellation, and returns the last status.</summary>
    public async Task<StackStatus> RunAsync(
        StackStatus first, Action<StackStatus> show, CancellationToken cancellationToken)
    {
        var status = first;
        try
        {
            while (true)
            {
                show(status);
                await Task.Delay(Interval, time, cancellationToken);
                var check = CheckAsync(cancellationToken);
                if (await IsLateAsync(check))
                {
                    status = Unknown($"The current check has had no result for {Amounts.About(LateAfter)}.");
                    show(status);
                }

                status = await check;
            }
        }
        catch (Exception) when (cancellationToken.IsCancellationRequested)
        {
            // Ctrl-C also reaches the Pulumi CLI, so the running check may end with an error instead of a cancellation.
            return status;
        }
    }

    private async Task<bool> IsLateAsync(Task check) => await Task.WhenAny(check, Task.Delay(LateAfter, time)) != check;

    private async Task<StackStatus> CheckAsync(CancellationToken cancellationToken)
    {
        using var limit = new AnswerLimit(Timeout, time, cancellationToken);
        try
        {
            return await read(limit.Token);
        }
        catch (DiagnosticException failure) when (!cancellationToken.IsCancellationRequested)
        {
            return StackStatus.Unknown(failure.Diagnostics);
        }
        catch (Exception failure) when (MissingAnswers.GaveNoAnswer(failure, cancellationToken))
        {
            return Unknown(limit.Token.IsCancellationRequested
                ? $"The check got no answer within {Amounts.About(Timeout)}."
                : $"The check has failed: {failure.Message.TrimEnd('.')}.");
        }
    }

    private static StackStatus Unknown(string text) =>
        StackStatus.Unknown([HealthErrors.ObjectsUnchecked.At("stack", text, remedy: "The watch continues.")]);
}
