namespace Pulumi;

/// <summary>
/// A value that becomes available later, with whether it is known and secret, and the resources that it came from.
/// </summary>
public sealed class Output<T> : IOutput
{
    internal Output(Task<OutputData> data)
    {
        DataTask = data;
        // A failure anywhere must end the run, and the run must not end before every Apply has ended.
        Deployment.Current?.Tasks.Add(data);
    }

    internal Task<OutputData> DataTask { get; }

    Task<OutputData> IOutput.DataTask => DataTask;

    public static Output<T> Create(Task<T> value) => Create(value, isSecret: false);

    public Output<TResult> Apply<TResult>(Func<T, TResult> func) =>
        Then(value => Output.Create(func(value)));

    public Output<TResult> Apply<TResult>(Func<T, Task<TResult>> func) =>
        Then(value => Output.Create(func(value)));

    public Output<TResult> Apply<TResult>(Func<T, Input<TResult>?> func) =>
        Then(value => func(value).ToOutput());

    public Output<TResult> Apply<TResult>(Func<T, Output<TResult>?> func) => Then(func);

    public Output<ValueTuple> Apply(Func<T, Task> func)
    {
        return Then(value => Output.Create(Run(value)));

        async Task<ValueTuple> Run(T value)
        {
            await func(value).ConfigureAwait(false);
            return ValueTuple.Create();
        }
    }

    public Output<TResult> UntypedApply<TResult>(Func<object?, Output<TResult>> func) =>
        Then(value => func(value));

    /// <summary>Warns, because an output has no text: the call is nearly always a mistake in the program.</summary>
    public override string ToString()
    {
        const string message =
            "Calling ToString() on an Output<T> doesn't give its value. Use output.Apply(v => $\"…{v}…\") or " +
            "Output.Format($\"…{output}…\").";
        if (Deployment.Current is not null)
            Log.Warn(message);
        return message;
    }

    internal static Output<T> Create(Task<T> value, bool isSecret)
    {
        ArgumentNullException.ThrowIfNull(value);
        return new(Resolve());

        async Task<OutputData> Resolve() => new([], await value.ConfigureAwait(false), IsKnown: true, isSecret);
    }

    internal static Output<T> Unknown(T value) =>
        new(Task.FromResult(new OutputData([], value, IsKnown: false, IsSecret: false)));

    /// <summary>An unknown value may be null, also for a value type.</summary>
    internal static T Cast(object? value) => value is null ? default! : (T)value;

    internal async Task<T> GetValueAsync(T whenUnknown)
    {
        var data = await DataTask.ConfigureAwait(false);
        return data.IsKnown ? Cast(data.Value) : whenUnknown;
    }

    private Output<TResult> Then<TResult>(Func<T, Output<TResult>?> func) =>
        new(OutputData.ThenAsync(DataTask, value => func(Cast(value)), empty: default(TResult)));
}
